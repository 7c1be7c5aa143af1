#include "core/records/traffic/traffic.h"

#include <algorithm>

#include "core/base/parallel.h"
#include "core/records/traffic/indexed_times.h"

namespace core {

namespace {

constexpr std::size_t kCellsFromIndexes = 8192; // of all segments together
constexpr std::size_t kCellsFromHeaders = 200'000;
constexpr std::size_t kLeastCellsOfPartition = 128;
constexpr std::size_t kMostHolesOfPartition = 256;

const Error kTrafficStopped{Errc::Cancelled, "reading the traffic was cancelled"};

/// Leaves out the earliest and the latest records if they are few, and lie further from the others than those reach.
TimeSpan timesWithoutOutliers(std::vector<TimeCell> cells, const TimeSpan& all)
{
    constexpr std::int64_t kRecordsPerOutlier = 100;
    constexpr std::int64_t kDistanceOfOutlier = 3; // in lengths of the rest

    std::int64_t records = 0;
    for (const TimeCell& cell : cells) {
        records += cell.records;
    }
    const auto skipOutliers = [records](auto cell) {
        for (std::int64_t left = records / kRecordsPerOutlier; cell->records <= left; ++cell) {
            left -= cell->records;
        }
        return cell;
    };
    std::ranges::sort(cells, {}, &TimeCell::last);
    const std::int64_t coreEnd = skipOutliers(cells.rbegin())->last;
    std::ranges::sort(cells, {}, &TimeCell::first);
    const std::int64_t coreStart = std::min(coreEnd, skipOutliers(cells.begin())->first);

    const std::int64_t reach = kDistanceOfOutlier * (coreEnd - coreStart);
    TimeSpan usual{.first = coreStart, .last = coreEnd};
    for (const TimeCell& cell : cells) {
        usual.first = cell.first >= coreStart - reach ? std::min(usual.first, cell.first) : usual.first;
        usual.last = cell.last <= coreEnd + reach ? std::max(usual.last, cell.last) : usual.last;
    }
    return reach > 0 ? usual : all;
}

/// Null if it cannot be read.
std::shared_ptr<const WalkedTimes> walkedTimesOf(const PartitionDir& partition, const Segment& segment,
                                                 const RunContext& context)
{
    const Result<FileContent> log = openFile(partition, segment.log.name);
    if (!log) {
        return nullptr;
    }
    if (auto known = findWalkedTimes(log.value(), context)) {
        return known;
    }

    WalkedTimesBuilder builder(segment);
    const auto take = [&builder](const WalkBlock& block) {
        builder.take(block);
        return true;
    };
    return walkLog(log.value(), {}, context, take) ? builder.finish(log.value(), context.summaries.get()) : nullptr;
}

/// Joins the segments of one partition, with the holes between them.
Traffic walkedTrafficOf(std::size_t number, const ListedPartition& partition, bool hidesDeleted, std::size_t mostCells,
                        const RunContext& context)
{
    Traffic traffic;
    TimeCells cells(mostCells);
    HoleFinder between;
    std::vector<TrafficHole> holes;
    for (const Segment& segment : partition.dir.segments) {
        if (context.stopRequested()) {
            break;
        }
        const bool isDeleted = segment.nextBase && *segment.nextBase <= partition.logStart;
        if (isDeleted && hidesDeleted) {
            continue;
        }
        const std::shared_ptr<const WalkedTimes> walked = walkedTimesOf(partition.dir, segment, context);
        if (walked == nullptr) {
            between.takeDamage();
            continue;
        }

        for (const TimeCell& cell : walked->cells) {
            cells.add(cell);
        }
        between.takeSegment(walked->ends);
        holes.insert(holes.end(), walked->holes.begin(), walked->holes.end());
        for (TrafficPiece piece : walked->pieces) {
            piece.partition = number;
            piece.segment = segment.base;
            traffic.pieces.push_back(piece);
        }
    }

    std::ranges::copy(between.holes(), std::back_inserter(holes));
    std::ranges::sort(holes, {}, &TrafficHole::from);
    JoinedHoles joined(kMostHolesOfPartition);
    for (const TrafficHole& hole : holes) {
        joined.add(hole);
    }
    traffic.holes = joined.holes();
    traffic.cells = cells.cells();
    return traffic;
}

/// `read` gives the traffic of one partition.
template <class Read>
Result<Traffic> trafficOfAllPartitions(const RecordList& list, Traffic::Source source, const RunContext& context,
                                       const Read& read)
{
    const std::size_t partitions = list.names().size();
    RunContext quiet = context.withoutProgress();
    quiet.threads = partitions > 1 ? 1 : quiet.threads;

    const auto readPartition = [&](std::size_t number) {
        const Result<RecordList::Shared> opened = list.open(number, quiet);
        return opened ? read(number, *opened.value(), quiet) : Traffic();
    };
    Traffic all{.source = source};
    const auto addPartition = [&](std::size_t number, const Traffic& own) {
        for (TimeCell cell : own.cells) {
            cell.partition = number;
            all.cells.push_back(cell);
        }
        for (TrafficHole hole : own.holes) {
            hole.partition = number;
            all.holes.push_back(hole);
        }
        all.pieces.insert(all.pieces.end(), own.pieces.begin(), own.pieces.end());
        context.report(number + 1, partitions);
        return true;
    };
    if (!parallelOrdered<Traffic>(partitions, context, readPartition, addPartition) || context.stopRequested()) {
        return kTrafficStopped;
    }
    all.conclude();
    return all;
}

} // namespace

void Traffic::conclude()
{
    times.reset();
    for (const TimeCell& cell : cells) {
        includeTime(times, TimestampMs{cell.first});
        includeTime(times, TimestampMs{cell.last});
    }
    usualTimes = times ? std::optional(timesWithoutOutliers(cells, *times)) : std::nullopt;
    pauses = source == Source::Indexes ? std::vector<TimeSpan>() : findPauses(cells, holes);
}

Result<IndexedTraffic> trafficByIndexes(const RecordList& list, const RunContext& context)
{
    const std::size_t cellsOfPartition = kCellsFromIndexes / std::max<std::size_t>(list.names().size(), 1);
    IndexedTraffic indexed{.partitions = std::vector<PartitionInTime>(list.names().size())};
    const auto read = [&](std::size_t number, const ListedPartition& listed, const RunContext& quiet) {
        PartitionInTime& partition = indexed.partitions[number];
        partition = {.path = listed.path,
                     .bytes = listed.dir.logBytes(),
                     .segmentCount = listed.dir.segments.size(),
                     .segments = segmentsInTime(listed.dir, quiet)};
        return Traffic{.cells = indexedTimesOf(listed.dir, partition.segments, cellsOfPartition, quiet)};
    };
    ASSIGN_OR_RETURN(indexed.traffic, trafficOfAllPartitions(list, Traffic::Source::Indexes, context, read));
    return indexed;
}

Result<Traffic> trafficByHeaders(const RecordList& list, bool hidesDeleted, const RunContext& context)
{
    const std::size_t cellsOfPartition =
        std::max(kCellsFromHeaders / std::max<std::size_t>(list.names().size(), 1), kLeastCellsOfPartition);
    const auto read = [&](std::size_t number, const ListedPartition& listed, const RunContext& quiet) {
        return walkedTrafficOf(number, listed, hidesDeleted, cellsOfPartition, quiet);
    };
    return trafficOfAllPartitions(list, Traffic::Source::Headers, context, read);
}

} // namespace core
