// A time entry says that its offset was reached at its time, so two entries give a rate. Only evenly spaced entries are
// read, and pauses are found by bisection, so neither the time nor the memory grows with the index.
//
// The summary of the check's walk knows more: whether the timestamps are in order, what compaction has left, and the
// rate where the index is faulty.

#include "core/report/indexes/segment_traffic.h"

#include <algorithm>

#include "core/broker/startup/expected_indexes.h"

namespace core {

namespace {

constexpr std::size_t kLeastTimeEntriesForRate = 32;

TrafficPoint trafficPointAt(const TimeIndexView& index, std::size_t slot)
{
    const TimeEntry entry = index.at(slot);
    return {.offset = entry.offset + 1, .time = entry.timestamp};
}

bool isTrafficInOrder(const TrafficPoint& earlier, const TrafficPoint& later)
{
    return earlier.offset <= later.offset && earlier.time <= later.time;
}

/// Finds neighbouring entries that are far apart.
struct TimeJumpSearch {
    const TimeIndexView& index;
    std::int64_t mostMs = 0;
    std::int64_t mostOffsets = 0;
    std::vector<TrafficPause> pauses = {};

    /// False if entries are out of order, or if too many offsets have none, as when the timestamps go back.
    bool search(std::size_t first, std::size_t last)
    {
        const TrafficPause step{trafficPointAt(index, first), trafficPointAt(index, last)};
        const bool hasFewOffsets = step.after.offset - step.before.offset <= mostOffsets;
        if (hasFewOffsets && step.ms() <= mostMs) {
            return true;
        }
        if (last == first + 1) {
            pauses.push_back(step);
            return hasFewOffsets;
        }

        const std::size_t middle = first + (last - first) / 2;
        const TrafficPoint between = trafficPointAt(index, middle);
        return isTrafficInOrder(step.before, between) && isTrafficInOrder(between, step.after) &&
               search(first, middle) && search(middle, last);
    }
};

SegmentTraffic rateThrough(std::vector<TrafficPoint> points, std::vector<TrafficPause> pauses, Offset end)
{
    for (const TrafficPause& pause : pauses) {
        points.insert(points.end(), {pause.before, pause.after});
    }
    std::ranges::sort(points, {}, &TrafficPoint::offset);

    SegmentTraffic traffic{.kind = SegmentTraffic::Kind::Rate, .pauses = std::move(pauses)};
    TrafficPoint last;
    for (const TrafficPoint& point : points) {
        const bool isPossible = point.offset <= end && point.time.value < kYear10000;
        if (isPossible && point.offset > last.offset && point.time > last.time) {
            traffic.points.push_back(point);
            last = point;
        }
    }
    return traffic.points.size() < 2 ? SegmentTraffic() : traffic;
}

SegmentTraffic rateOfTimeIndex(const TimeIndexView& index, const TrafficRequest& request)
{
    constexpr std::size_t kLeastEntriesInStep = 4; // the rate between single entries is mostly noise
    const std::size_t entries = index.entries();
    if (entries < kLeastTimeEntriesForRate) {
        return {};
    }

    const std::size_t steps = std::clamp<std::size_t>(request.points, 1, entries / kLeastEntriesInStep);
    std::vector<TrafficPoint> points;
    TrafficPoint last{.offset = request.segment, .time = {0}};
    for (std::size_t step = 0; step <= steps; ++step) {
        points.push_back(trafficPointAt(index, (entries - 1) * step / steps));
        if (!isTrafficInOrder(last, points.back()) || points.back().offset > request.end) {
            return {};
        }
        last = points.back();
    }

    TimeJumpSearch jumps{.index = index,
                         .mostMs = (last.time - points.front().time) / TrafficPause::kPartOfSegment,
                         .mostOffsets = (request.end - request.segment) / TrafficPause::kPartOfSegment};
    const bool endsEarly = request.end - last.offset > jumps.mostOffsets;
    if (endsEarly || !jumps.search(0, entries - 1)) {
        return {};
    }
    return rateThrough(std::move(points), std::move(jumps.pauses), request.end);
}

/// Nothing if every offset has its record.
std::optional<SegmentTraffic> shareLeftByCleaner(const ExpectedIndexes& walked, const TrafficRequest& request)
{
    std::vector<TrafficPoint> points{{.offset = request.segment}};
    points.insert(points.end(), walked.traffic.points.begin(), walked.traffic.points.end());
    const TrafficPoint last = points.back();
    if (walked.isCorrupt || last.offset > request.end || last.records >= request.end - request.segment) {
        return std::nullopt;
    }
    if (last.offset < request.end) {
        points.push_back({request.end, last.time, last.records});
    }
    return SegmentTraffic{.kind = SegmentTraffic::Kind::Compacted, .points = std::move(points)};
}

struct TrafficReader {
    const PartitionDir& partition;
    const Settings& settings;
    const RunContext& context;
    std::uint64_t logBytesLeft = std::uint64_t{256} << 20; // for segments without a summary, which are mostly small

    std::shared_ptr<const ExpectedIndexes> walkOf(const Segment& segment, const TrafficRequest& request)
    {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            return nullptr;
        }
        auto walked = findExpectedIndexes(log.value(), segment.base, settings, context);
        const bool isNeeded = request.hasFaultyTimeIndex || request.mayBeCompacted;
        if (walked != nullptr || !isNeeded || segment.log.size > logBytesLeft) {
            return walked;
        }
        logBytesLeft -= segment.log.size;
        return ExpectedIndexesBuilder(segment, settings).walk(log.value(), context);
    }

    SegmentTraffic indexedRate(const Segment& segment, const TrafficRequest& request) const
    {
        if (request.hasFaultyTimeIndex || !segment.timeIndex ||
            segment.timeIndex->size < kLeastTimeEntriesForRate * kTimeEntryBytes) {
            return {};
        }
        const Result<FileContent> index = openFile(partition, segment.timeIndex->name);
        return index ? rateOfTimeIndex({index.value(), segment.base}, request) : SegmentTraffic();
    }

    SegmentTraffic read(const Segment& segment, const TrafficRequest& request)
    {
        const auto walked = request.isChecked ? walkOf(segment, request) : nullptr;
        if (walked == nullptr) {
            return indexedRate(segment, request);
        }
        if (const auto share = request.mayBeCompacted ? shareLeftByCleaner(*walked, request) : std::nullopt) {
            return *share;
        }
        if (walked->traffic.isOutOfOrder && walked->offsets.entries() >= kLeastTimeEntriesForRate) {
            return {.kind = SegmentTraffic::Kind::OutOfOrder};
        }

        SegmentTraffic indexed = indexedRate(segment, request);
        if (indexed.kind == SegmentTraffic::Kind::Rate || walked->times.entries() < kLeastTimeEntriesForRate) {
            return indexed;
        }
        return rateThrough(walked->traffic.points, walked->traffic.pauses, request.end);
    }
};

} // namespace

Result<std::vector<SegmentTraffic>> readTraffic(const PartitionDir& partition, const Settings& settings,
                                                std::span<const TrafficRequest> requests, const RunContext& context)
{
    TrafficReader reader{partition, settings, context};
    std::vector<SegmentTraffic> all;
    for (const TrafficRequest& request : requests) {
        const Segment* const segment = partition.segment(request.segment);
        all.push_back(segment != nullptr ? reader.read(*segment, request) : SegmentTraffic());
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "reading the index was cancelled"};
        }
        context.report(all.size(), requests.size());
    }
    return all;
}

} // namespace core
