// Taking the earliest of the partitions' next rows, again and again, gives the same order as sorting by TimePlace. So
// a merge can start anywhere, and run in either direction.
//
// Forwards, each partition is a Lane, which holds the finished text of its next rows. Between two fills a lane keeps
// neither a file nor a decompressed batch, so thousands of partitions cost no more than their share of kAllLanesBytes.
// A tournament tree picks the next row. When a lane runs dry, all lanes that are nearly so are filled at once, on all
// threads.

#include "core/query/time_order.h"

#include <algorithm>
#include <bit>
#include <cstring>
#include <map>

#include "core/base/parallel.h"
#include "core/query/timed_partition.h"

namespace core {

namespace {

// A lane first reads little, for a quick first screen, and then twice as much each time.
constexpr std::uint64_t kFirstLaneBytes = std::uint64_t{4} << 10;
constexpr std::uint64_t kLargestLaneBytes = std::uint64_t{256} << 10;
// With more text the lanes leave the cache before it is taken, and with less the files are opened too often.
constexpr std::size_t kEnoughLaneText = std::size_t{128} << 10;
// A fill ends within a batch only if it must, because the next one has to decompress that batch again.
constexpr std::size_t kAllLanesBytes = std::size_t{96} << 20;
constexpr std::size_t kLeastLaneText = std::size_t{16} << 10;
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
            const std::int64_t rivalTime = nodes_[node ^ 1U].time;
            const bool rivalWinsTies = node % 2 == 1;
            const bool rivalWins = rivalTime < time + static_cast<std::int64_t>(rivalWinsTies);
            lane = nodes_[node ^ static_cast<std::size_t>(rivalWins)].lane;
            time = std::min(time, rivalTime);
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

class Lane {
public:
    Lane(TimedPartition& partition, std::size_t mostText)
        : partition_(&partition)
        , mostText_(mostText)
    {
    }

    void seek(const TimePlace& from, const RunContext& context) { cursor_ = partition_->seek(from, context); }
    const TimedPartition::Cursor& cursor() const { return cursor_; }
    std::uint64_t bytesRead() const { return partition_->bytesBefore(cursor_.next); }

    bool isDry() const { return taken_ == rows_.size() && !cursor_.hasEnded; }
    bool isLow() const { return 4 * taken_ >= 3 * rows_.size() && !cursor_.hasEnded; }
    std::int64_t nextTime() const { return taken_ < rows_.size() ? rows_[taken_].time : Tournament::kOut; }

    /// The text is valid until the next fill.
    MergedRow take(std::size_t number)
    {
        const Row& row = rows_[taken_++];
        const std::string_view text(text_.data() + takenBytes_, row.bytes);
        takenBytes_ += row.bytes;

        // The processor cannot follow a hundred lanes by itself.
        constexpr std::size_t kCacheLine = 64;
        const std::size_t soon = std::min(takenBytes_ + std::min(row.bytes, 8 * kCacheLine) + kCacheLine, text_.size());
        for (std::size_t at = takenBytes_ + kCacheLine; at < soon; at += kCacheLine) {
            __builtin_prefetch(text_.data() + at);
        }
        __builtin_prefetch(&rows_[std::min(taken_ + 3, rows_.size() - 1)]);
        return {text, row.time, row.olderByMs, number};
    }

    /// Reads the next part of the log, in which there may be no row.
    void fill(const TimeOrder::Render& render, const RunContext& context)
    {
        rows_.erase(rows_.begin(), rows_.begin() + static_cast<std::ptrdiff_t>(std::exchange(taken_, 0)));
        text_.erase(0, std::exchange(takenBytes_, 0));

        // Pages count only once they are written, whereas growing step by step would write each of them twice.
        if (bytesToRead_ > 4 * kFirstLaneBytes) {
            text_.reserve(std::min<std::uint64_t>(mostText_, 4 * kLargestLaneBytes));
        }

        partition_->read(cursor_, bytesToRead_, context, [&](const ListEntry& entry, std::int64_t time) {
            const std::size_t start = text_.size();
            render(entry, text_);
            if (text_.size() > start) {
                const std::int64_t own = entry.record != nullptr ? entry.record->timestamp.value : -1;
                rows_.push_back({time, own >= 0 && own < time ? time - own : 0, text_.size() - start});
            }
            return text_.size() + rows_.size() * sizeof(Row) < mostText_;
        });

        // Text can be many times the size of the log, above all of a compressed one.
        const bool hasRoom = text_.size() < std::min(kEnoughLaneText, mostText_ / 4);
        if (hasRoom && (bytesToRead_ < kLargestLaneBytes || rows_.empty())) {
            bytesToRead_ = std::min(2 * bytesToRead_, 16 * kLargestLaneBytes);
        } else if (bytesToRead_ > kLargestLaneBytes) {
            bytesToRead_ = kLargestLaneBytes;
        }
    }

private:
    struct Row {
        std::int64_t time = 0;
        std::int64_t olderByMs = 0;
        std::size_t bytes = 0;
    };

    std::vector<Row> rows_;
    std::size_t taken_ = 0;
    std::string text_;
    std::size_t takenBytes_ = 0;
    TimedPartition* partition_;
    TimedPartition::Cursor cursor_;
    std::uint64_t bytesToRead_ = kFirstLaneBytes;
    std::size_t mostText_;
};

class ForwardMerge {
public:
    ForwardMerge(std::span<const std::unique_ptr<TimedPartition>> partitions, const TimeOrder::Render& render,
                 const RunContext& context)
        : render_(render)
        , context_(context)
        , hasThreads_(threadCount(context) > 1)
        , next_(partitions.size())
    {
        const std::size_t share = kAllLanesBytes / std::max<std::size_t>(partitions.size(), 16);
        for (const std::unique_ptr<TimedPartition>& partition : partitions) {
            lanes_.emplace_back(*partition, std::max(share, kLeastLaneText));
            totalBytes_ += partition->bytes();
        }
    }

    Result<std::int64_t> run(const TimePlace& from, const TimeOrder::Take& take)
    {
        const auto begin = [&](std::size_t number) {
            lanes_[number].seek(from, context_);
            while (lanes_[number].isDry()) {
                lanes_[number].fill(render_, context_);
            }
        };
        std::ignore = parallelOrdered(lanes_.size(), context_, begin, [this](std::size_t number) {
            next_.set(number, lanes_[number].nextTime());
            doneBytes_ += lanes_[number].bytesRead();
            context_.report(doneBytes_, totalBytes_);
            return true;
        });

        // A stop ends a lane early, and the rows of the others would then pass for the next ones.
        bool goOn = !context_.stopRequested();
        while (goOn && !next_.isOver()) {
            const std::size_t number = next_.winner();
            Lane& lane = lanes_[number];
            goOn = take(lane.take(number));
            while (goOn && lane.isDry()) {
                fillAround(number);
                goOn = !context_.stopRequested();
            }
            next_.set(number, lane.nextTime());
        }

        if (context_.stopRequested()) {
            return kMergeStopped;
        }
        std::int64_t unsearched = 0;
        for (const Lane& lane : lanes_) {
            unsearched += lane.cursor().unsearched;
        }
        return unsearched;
    }

private:
    /// The other lanes are not dry, so their next times stay as they are.
    void fillAround(std::size_t dry)
    {
        std::vector<Lane*> low = {&lanes_[dry]};
        for (std::size_t number = 0; hasThreads_ && number < lanes_.size(); ++number) {
            if (number != dry && lanes_[number].isLow()) {
                low.push_back(&lanes_[number]);
            }
        }

        const auto fill = [&](std::size_t i) {
            const std::uint64_t before = low[i]->bytesRead();
            low[i]->fill(render_, context_);
            return low[i]->bytesRead() - before;
        };
        const auto count = [this](std::size_t, std::uint64_t bytes) {
            doneBytes_ += bytes;
            return true;
        };
        std::ignore = parallelOrdered<std::uint64_t>(low.size(), context_, fill, count, low.size());
        context_.report(std::min(doneBytes_, totalBytes_), totalBytes_);
    }

    const TimeOrder::Render& render_;
    const RunContext& context_;
    const bool hasThreads_;
    std::vector<Lane> lanes_;
    Tournament next_;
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
        return a.partition == b.partition && a.segment == b.segment && b.pos - a.pos <= kLargestLaneBytes;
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
