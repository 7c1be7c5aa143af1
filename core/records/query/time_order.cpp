// Taking the earliest of the partitions' next rows, again and again, gives the same order as sorting by TimePlace. So
// a merge can start anywhere, and run in either direction.
//
// Forwards, each partition is a MergeLane, which holds the finished text of its next rows. A tournament tree picks the
// next row. When a lane runs dry, all lanes that are nearly so are filled at once, on all threads.

#include "core/records/query/time_order.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <map>

#include "core/base/parallel.h"
#include "core/records/query/merge_lane.h"
#include "core/records/query/timed_partition.h"

namespace core {

namespace {

constexpr std::uint64_t kNeighbourBytes = std::uint64_t{256} << 10;
constexpr std::size_t kLanesForRow = 4; // so many can be looked at in the time that a row takes
constexpr std::size_t kFirstRowsBack = 16;
constexpr std::size_t kMostRowsBack = 2048;

const Error kMergeStopped{Errc::Cancelled, "merging records was cancelled"};

/// Finds the lane with the earliest time, and among equal ones the first.
class Tournament {
public:
    static constexpr std::int64_t kOut = INT64_MAX - 1;

    explicit Tournament(std::size_t lanes)
        : leaves_(std::bit_ceil(lanes))
        , nodes_(2 * leaves_)
    {
    }

    std::size_t winner() const { return nodes_[1].lane; }
    bool isOver() const { return nodes_[1].time == kOut; }

    /// The order of times is as good as random, so this is written to need no branches.
    void set(std::size_t lane, std::int64_t time)
    {
        for (std::size_t node = leaves_ + lane; node > 1; node /= 2) {
            nodes_[node] = {time, lane};
            const Node rival = nodes_[node ^ 1U];
            const bool rivalWinsTies = node % 2 == 1;
            const bool rivalWins = rival.time < time + static_cast<std::int64_t>(rivalWinsTies);
            lane += (rival.lane - lane) * static_cast<std::size_t>(rivalWins);
            time = std::min(time, rival.time);
        }
        nodes_[1] = {time, lane};
    }

private:
    struct Node {
        std::int64_t time = kOut;
        std::size_t lane = 0;
    };

    std::size_t leaves_;
    std::vector<Node> nodes_; // node n has the winner of 2n and 2n + 1
};

class ForwardMerge {
public:
    ForwardMerge(std::span<const std::unique_ptr<TimedPartition>> partitions, const TimeOrder::Render& render,
                 const RunContext& context)
        : context_(context)
        , hasThreads_(threadCount(context) > 1)
        , budget_(partitions.size())
        , next_(partitions.size())
    {
        for (const std::unique_ptr<TimedPartition>& partition : partitions) {
            lanes_.emplace_back(*partition, render, budget_);
            totalBytes_ += partition->bytes();
        }
    }

    Result<std::int64_t> run(const TimePlace& from, const TimeOrder::Take& take)
    {
        const auto begin = [&](std::size_t number) {
            lanes_[number].seek(from, context_);
            while (lanes_[number].isDry()) {
                lanes_[number].fill(context_);
            }
        };
        std::ignore = parallelOrdered(lanes_.size(), context_, begin, [this](std::size_t number) {
            next_.set(number, lanes_[number].nextTime().value_or(Tournament::kOut));
            doneBytes_ += lanes_[number].bytesRead();
            context_.report(doneBytes_, totalBytes_);
            return true;
        });

        // A stop ends a lane early, and the rows of the others would then pass for the next ones.
        bool goOn = !context_.stopRequested();
        while (goOn && !next_.isOver()) {
            const std::size_t number = next_.winner();
            MergeLane& lane = lanes_[number];
            const bool isDeferred = !lane.hasRow();
            goOn = isDeferred ? fillAround(number) : take(lane.take(number));
            ++rowsSinceRound_;

            if (!lane.hasRow()) {
                lane.dropTakenRows();
            }
            while (goOn && lane.isDry()) {
                goOn = fillAround(number);
            }
            next_.set(number, lane.nextTime().value_or(Tournament::kOut));
        }

        if (context_.stopRequested()) {
            return kMergeStopped;
        }
        std::int64_t unsearched = 0;
        for (const MergeLane& lane : lanes_) {
            unsearched += lane.unsearched();
        }
        return unsearched;
    }

private:
    /// The other lanes are not dry, so their next times stay as they are. Returns false if stopped.
    bool fillAround(std::size_t dry)
    {
        // Looking at all lanes for the few rows of one would take longer than the rows.
        const bool isRoundDue = hasThreads_ && rowsSinceRound_ >= lanes_.size() / kLanesForRow;
        rowsSinceRound_ = isRoundDue ? 0 : rowsSinceRound_;

        std::vector<MergeLane*> low = {&lanes_[dry]};
        for (std::size_t number = 0; isRoundDue && number < lanes_.size(); ++number) {
            if (number != dry && lanes_[number].isLow()) {
                low.push_back(&lanes_[number]);
            }
        }

        const auto fill = [&](std::size_t i) {
            const std::uint64_t before = low[i]->bytesRead();
            low[i]->fill(context_);
            return low[i]->bytesRead() - before;
        };
        const auto count = [this](std::size_t, std::uint64_t bytes) {
            doneBytes_ += bytes;
            return true;
        };
        if (low.size() == 1) {
            count(0, fill(0));
        } else {
            std::ignore = parallelOrdered<std::uint64_t>(low.size(), context_, fill, count, low.size());
        }
        context_.report(std::min(doneBytes_, totalBytes_), totalBytes_);
        return !context_.stopRequested();
    }

    const RunContext& context_;
    const bool hasThreads_;
    LaneBudget budget_;
    std::vector<MergeLane> lanes_;
    Tournament next_;
    std::size_t rowsSinceRound_ = 0; // of fills on all threads
    std::uint64_t doneBytes_ = 0;
    std::uint64_t totalBytes_ = 0;
};

} // namespace

TimeOrder::TimeOrder(std::shared_ptr<const RecordList> list, ListQuery query, std::optional<TimestampMs> since)
    : source_(std::move(list))
    , query_(std::move(query))
    , since_(since)
    , list_(source_->names(), [this](std::size_t number, const RunContext&) { return opened_[number]; })
{
}

TimeOrder::~TimeOrder() = default;

bool TimeOrder::open(const RunContext& context) const
{
    for (std::size_t number = partitions_.size(); number < list_.names().size(); ++number) {
        Result<RecordList::Shared> opened = source_->open(number, context.withoutProgress());
        const PartitionDir* const files = opened ? &opened.value()->dir : nullptr;
        auto partition = std::make_unique<TimedPartition>(list_, query_, number, files, since_, context);
        if (context.stopRequested()) {
            return false;
        }
        opened_.push_back(std::move(opened));
        partitions_.push_back(std::move(partition));
    }
    return true;
}

Result<std::int64_t> TimeOrder::merge(const TimePlace& from, const RunContext& context, const Render& render,
                                      const Take& take) const
{
    const std::lock_guard lock(mutex_);
    return open(context) ? ForwardMerge(partitions_, render, context).run(from, take) : kMergeStopped;
}

Result<std::vector<TimePlace>> TimeOrder::after(const TimePlace& from, std::size_t rows,
                                                const RunContext& context) const
{
    // The text of a row is its place.
    std::vector<TimePlace> places;
    const auto render = [](const ListEntry& entry, std::string& out) {
        out += textOf(std::as_bytes(std::span(&entry.place, 1)));
    };
    const auto take = [&](const MergedRow& row) {
        places.push_back({row.time});
        std::memcpy(&places.back().place, row.text.data(), sizeof(ListPlace));
        return places.size() < rows;
    };
    if (rows > 0 && !merge(from, context, render, take)) {
        return kMergeStopped;
    }
    return places;
}

Status TimeOrder::mergeBack(const TimePlace& to, const RunContext& context,
                            const std::function<bool(const TimePlace&, bool isRecord)>& take) const
{
    const std::lock_guard lock(mutex_);
    if (!open(context)) {
        return kMergeStopped;
    }

    struct Behind {
        TimedPartition* partition = nullptr;
        std::vector<TimedPartition::Row> rows;
        std::size_t rowsToRead = kFirstRowsBack;
    };
    const auto endsEarlier = [](const Behind& a, const Behind& b) { return a.rows.back().place < b.rows.back().place; };
    std::vector<Behind> heap;
    for (const std::unique_ptr<TimedPartition>& partition : partitions_) {
        Behind behind{partition.get(), partition->rowsBefore(partition->firstAt(to, context), kFirstRowsBack, context)};
        if (!behind.rows.empty()) {
            heap.push_back(std::move(behind));
        }
    }

    std::ranges::make_heap(heap, endsEarlier);
    while (!heap.empty() && !context.stopRequested()) {
        std::ranges::pop_heap(heap, endsEarlier);
        Behind& latest = heap.back();
        const TimedPartition::Row row = latest.rows.back();
        if (!take(row.place, row.isRecord)) {
            break;
        }

        latest.rows.pop_back();
        if (latest.rows.empty()) {
            latest.rowsToRead = std::min(4 * latest.rowsToRead, kMostRowsBack);
            latest.rows = latest.partition->rowsBefore(row.place.place, latest.rowsToRead, context);
        }
        if (latest.rows.empty()) {
            heap.pop_back();
        } else {
            std::ranges::push_heap(heap, endsEarlier);
        }
    }
    return context.stopRequested() ? Status(kMergeStopped) : Done{};
}

Result<std::vector<TimePlace>> TimeOrder::before(const TimePlace& to, std::size_t rows, const RunContext& context) const
{
    std::vector<TimePlace> places;
    const auto take = [&](const TimePlace& place, bool) {
        places.push_back(place);
        return places.size() < rows;
    };
    if (rows > 0 && to > TimePlace() && !mergeBack(to, context, take)) {
        return kMergeStopped;
    }
    std::ranges::reverse(places);
    return places;
}

Result<TimePlace> TimeOrder::startOfLast(std::uint64_t records, const RunContext& context) const
{
    TimePlace start = TimePlace::end();
    const auto take = [&](const TimePlace& place, bool isRecord) {
        start = place;
        records -= isRecord ? 1 : 0;
        return records > 0;
    };
    if (records > 0 && !mergeBack(TimePlace::end(), context, take)) {
        return kMergeStopped;
    }
    return start;
}

Status TimeOrder::read(std::span<const TimePlace> places, const RunContext& context,
                       const std::function<void(std::size_t, const ListEntry&)>& sink) const
{
    const std::lock_guard lock(mutex_);
    if (!open(context)) {
        return kMergeStopped;
    }
    std::map<ListPlace, std::size_t> rows;
    for (std::size_t row = 0; row < places.size(); ++row) {
        rows.emplace(places[row].place, row);
    }

    const auto take = [&](const ListEntry& entry) {
        if (const auto wanted = rows.find(entry.place); wanted != rows.end()) {
            sink(wanted->second, entry);
        }
        return true;
    };
    // Neighbours are read at once. Between the matches of a rare filter, the log is not searched again.
    const auto areNear = [](const ListPlace& a, const ListPlace& b) {
        return a.partition == b.partition && a.segment == b.segment && b.pos - a.pos <= kNeighbourBytes;
    };
    for (auto next = rows.begin(); next != rows.end();) {
        const ListPlace from = next->first;
        ListPlace to = from;
        for (; next != rows.end() && areNear(to, next->first); ++next) {
            to = next->first;
        }
        ++to.index;
        if (!list_.read(query_, from, to, context, take)) {
            return kMergeStopped;
        }
    }
    return Done{};
}

Result<TimePlace> TimeOrder::placeOf(const ListPlace& place, const RunContext& context) const
{
    const std::lock_guard lock(mutex_);
    if (!open(context)) {
        return kMergeStopped;
    }
    if (place.partition >= partitions_.size()) {
        return TimePlace::end();
    }

    // It gets the time of the first row from there on, or else that of the partition's last row.
    TimedPartition& partition = *partitions_[place.partition];
    ListPlace to = partition.firstAt({-1, place}, context);
    to.index += to < partition.end() ? 1 : 0;
    const std::vector<TimedPartition::Row> rows = partition.rowsBefore(to, kFirstRowsBack, context);
    if (context.stopRequested()) {
        return kMergeStopped;
    }
    return TimePlace{rows.empty() ? -1 : rows.back().place.time, place};
}

std::size_t TimeOrder::largestPartition() const
{
    const auto largest = std::ranges::max_element(partitions_, {}, [](const auto& each) { return each->bytes(); });
    return static_cast<std::size_t>(largest - partitions_.begin());
}

Result<TimePlace> TimeOrder::placeAt(double share, const RunContext& context) const
{
    std::unique_lock lock(mutex_);
    if (!open(context)) {
        return kMergeStopped;
    }
    if (share <= 0 || share >= 1 || partitions_.empty()) {
        return share < 1 ? TimePlace() : TimePlace::end();
    }
    const double inList = (static_cast<double>(largestPartition()) + share) / static_cast<double>(partitions_.size());
    lock.unlock();
    return placeOf(list_.placeAt(inList, context), context);
}

Result<double> TimeOrder::shareOf(const TimePlace& place, const RunContext& context) const
{
    const std::lock_guard lock(mutex_);
    if (!open(context)) {
        return kMergeStopped;
    }
    if (partitions_.empty()) {
        return 0.0;
    }
    TimedPartition& largest = *partitions_[largestPartition()];
    const std::uint64_t before = largest.bytesBefore(largest.firstAt(place, context));
    if (context.stopRequested()) {
        return kMergeStopped;
    }
    return std::min(static_cast<double>(before) / std::max(static_cast<double>(largest.bytes()), 1.0), 1.0);
}

} // namespace core
