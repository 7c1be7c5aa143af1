#include "core/query/close_up.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/segment/batch_finder.h"
#include "core/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kMostCloseUpBytes = std::uint64_t{128} << 20;
constexpr std::size_t kRatesPerSegment = 400;

template <class View>
View indexViewOf(const PartitionDir& partition, const Segment& segment, const std::optional<DirEntry>& file)
{
    Result<FileContent> content = file ? openFile(partition, file->name) : Result<FileContent>(FileContent());
    return content ? View(std::move(content).value(), segment.base) : View();
}

/// The number of entries below `offset`, if the index is in order.
template <class View>
std::size_t entriesBelow(const View& index, std::size_t entries, std::int64_t offset)
{
    std::size_t low = 0;
    for (std::size_t high = entries; low < high;) {
        const std::size_t middle = low + (high - low) / 2;
        if (index.at(middle).offset.value < offset) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

void addRates(CloseUp& closeUp, const TimeIndexView& index)
{
    const std::size_t entries = index.entries();
    const std::size_t first = std::max<std::size_t>(entriesBelow(index, entries, closeUp.from), 1) - 1;
    const std::size_t last = std::min(entriesBelow(index, entries, closeUp.to) + 1, entries);
    const std::size_t step = (last - std::min(first, last)) / kRatesPerSegment + 1;
    for (std::size_t slot = first; slot + step < last; slot += step) {
        const TimeEntry a = index.at(slot);
        const TimeEntry b = index.at(slot + step);
        if (a.relative >= 0 && a.offset < b.offset && a.timestamp.value >= 0 && a.timestamp < b.timestamp) {
            closeUp.rates.push_back(
                {a.offset.value, b.offset.value,
                 1000 * static_cast<double>(b.offset - a.offset) / static_cast<double>(b.timestamp - a.timestamp)});
        }
    }
}

class BrickLayer {
public:
    BrickLayer(CloseUp& closeUp, const RunContext& context)
        : closeUp_(closeUp)
        , context_({.stop = context.stop, .threads = 1})
    {
    }

    void lay(const Segment& segment, const FileContent& log, const OffsetIndexView& index)
    {
        segment_ = &segment;
        log_ = log.bytes();
        previous_.reset();
        const std::size_t entries = index.entries();
        const std::size_t below = entriesBelow(index, entries, closeUp_.from);
        const std::size_t first = closeUp_.bricks.size();
        const auto walked = walkLog(log, {.from = start(index, below)}, context_, [this](const WalkBlock& block) {
            return visitInOrder(
                block, [this](const WalkedBatch& found) { return batch(found); },
                [this](const DamagedRange& found) { return damage(found); });
        });
        if (walked && previous_) {
            keep(*previous_);
        }
        const std::span<Brick> laid = std::span(closeUp_.bricks).subspan(first);
        for (std::size_t slot = below; slot < std::min(entries, below + CloseUp::kMostBricks); ++slot) {
            const auto pos = static_cast<std::uint64_t>(index.at(slot).position);
            if (const auto at = std::ranges::lower_bound(laid, pos, {}, &Brick::pos);
                at != laid.end() && at->pos() == pos) {
                at->indexed = true;
            }
        }
    }

private:
    /// The index may be corrupt, so an entry counts only if the log confirms it.
    std::uint64_t start(const OffsetIndexView& index, std::size_t below) const
    {
        for (std::size_t back = 1; back <= below; back *= 2) {
            const OffsetEntry entry = index.at(below - back);
            const auto pos = static_cast<std::uint64_t>(entry.position);
            const auto header = pos < log_.size() ? wholeEntryAt(log_, pos) : std::nullopt;
            if (header && header->lastOffset >= index.base() && header->lastOffset <= entry.offset &&
                entry.offset.value < closeUp_.from && checkedBatchRow(log_, *header).crcValid) {
                return pos;
            }
        }
        return 0;
    }

    std::int64_t next() const { return previous_ ? previous_->to : segment_->base.value; }
    std::int64_t end() const { return segment_->nextBase.value_or(Offset{INT64_MAX}).value; }

    bool batch(const WalkedBatch& walked)
    {
        const BatchHeader& header = walked.header;
        const std::int64_t base = header.baseOffset.value;
        const bool inOrder = base >= (previous_ ? previous_->from : segment_->base.value) && base < end();
        const bool wrapper = header.count < 0 && header.isLegacy(); // it tells only its last offset
        Brick brick{segment_->base, inOrder && !(wrapper && next() < base) ? base : next()};
        const std::int64_t delta = wrapper && inOrder ? base - brick.from : std::max(header.lastOffsetDelta, 0);
        brick.to = delta < end() - brick.from ? brick.from + delta + 1 : end();
        brick.batch = batchRow(log_, header, walked.crcValid());
        return add(brick);
    }

    bool damage(const DamagedRange& range)
    {
        Brick brick{segment_->base, next()};
        const std::optional<Offset> after = range.atEnd ? segment_->nextBase : range.nextGood;
        brick.to = std::clamp(after.value_or(Offset{brick.from}).value, brick.from, std::max(brick.from, end()));
        brick.batch = {{.pos = range.from, .size = range.bytes}, false};
        brick.damage = range.kind;
        return add(brick);
    }

    /// A brick is kept only once the next one has shown where it ends.
    bool add(const Brick& brick)
    {
        if (previous_) {
            previous_->to = std::min(previous_->to, brick.from);
            keep(*previous_);
        }
        previous_ = brick;
        return brick.from < closeUp_.to && closeUp_.hasBricks;
    }

    void keep(const Brick& brick)
    {
        if (brick.to >= closeUp_.from && brick.from <= closeUp_.to) {
            closeUp_.bricks.push_back(brick);
            bytes_ += brick.damage ? 0 : brick.batch.header.size;
            const std::size_t count = closeUp_.bricks.size();
            closeUp_.hasBricks = count <= CloseUp::kMostBricks && (bytes_ <= kMostCloseUpBytes || count <= 4);
        }
    }

    CloseUp& closeUp_;
    const RunContext context_;
    const Segment* segment_ = nullptr;
    Bytes log_;
    std::optional<Brick> previous_;
    std::uint64_t bytes_ = 0;
};

/// The next marker of the producer decides, unless corrupt or missing bytes lie before it.
void addOutcomes(std::vector<Brick>& bricks)
{
    std::map<std::int64_t, TxnOutcome> next;
    for (auto brick = bricks.rbegin(); brick != bricks.rend(); ++brick) {
        BatchRow& row = brick->batch;
        if (!row.crcValid || (brick != bricks.rbegin() && (brick - 1)->from != brick->to)) {
            next.clear();
        }
        if (row.header.isTransactional()) {
            if (row.crcValid && row.control && *row.control <= 1 && *row.control >= 0) {
                next[row.header.producerId] = *row.control == 0 ? TxnOutcome::Aborted : TxnOutcome::Committed;
            }
            const auto known = next.find(row.header.producerId);
            row.transaction = known != next.end() ? known->second : TxnOutcome::Unknown;
        }
    }
}

} // namespace

Result<CloseUp> readCloseUp(const PartitionDir& partition, std::int64_t from, std::int64_t to,
                            const RunContext& context)
{
    CloseUp closeUp{from, to};
    BrickLayer layer(closeUp, context);
    for (const Segment& segment : partition.segments) {
        if (segment.base.value > to || (segment.nextBase && segment.nextBase->value <= from)) {
            continue;
        }
        addRates(closeUp, indexViewOf<TimeIndexView>(partition, segment, segment.timeIndex));
        if (const Result<FileContent> log = openFile(partition, segment.log.name); log && closeUp.hasBricks) {
            layer.lay(segment, log.value(), indexViewOf<OffsetIndexView>(partition, segment, segment.index));
        }
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "reading batches was cancelled"};
        }
    }
    if (!closeUp.hasBricks) {
        closeUp.bricks = {};
    }
    addOutcomes(closeUp.bricks);
    return closeUp;
}

void completeOutcomes(CloseUp& closeUp, const TxnOutcomes& outcomes, const RunContext& context)
{
    for (Brick& brick : closeUp.bricks) {
        if (brick.batch.transaction == TxnOutcome::Unknown) {
            brick.batch.transaction = outcomes.of(brick.segment, brick.batch.header, context);
        }
    }
}

Bytes BatchInside::bytesAt(std::uint64_t pos, std::uint64_t length) const
{
    return pos < from || pos - from >= bytes.size()
               ? Bytes()
               : Bytes(bytes).subspan(pos - from, std::min(length, bytes.size() - (pos - from)));
}

BatchInside readInside(const PartitionDir& partition, const Brick& brick, std::uint64_t from, std::uint64_t to,
                       const RunContext& context)
{
    constexpr std::size_t kMostParts = 600;
    constexpr std::uint64_t kMostBytes = std::uint64_t{256} << 10;
    const BatchHeader& header = brick.batch.header;
    BatchInside inside{brick, std::clamp(from, brick.pos(), header.end())};
    inside.to = std::clamp(to, inside.from, header.end());
    const Segment* const segment = partition.segment(brick.segment);
    const Result<FileContent> log =
        segment != nullptr ? openFile(partition, segment->log.name) : Result<FileContent>(FileContent());
    if (!log || header.end() > std::min<std::uint64_t>(log.value().size(), UINT32_MAX) ||
        wholeEntryAt(log.value().bytes(), brick.pos()) != header) {
        return inside;
    }
    inside.computedCrc = computeBatchCrc(log.value().bytes(brick.pos(), header.size), header.magic);
    inside.parts = storedParts(log.value(), header, inside.from, inside.to, kMostParts, context);
    const std::array starts = {static_cast<std::uint32_t>(brick.pos())};
    const FieldsOf of{log.value(), parseFileName(segment->log.name), {starts, {}, header.end()}};
    const bool crowded = !inside.parts.empty() && inside.parts.back().kind == BatchPart::Kind::Records;
    if (auto fields = fieldLeaves(of, inside.from, crowded ? inside.parts.back().pos : inside.to, context)) {
        inside.fields = std::move(fields).value();
    }
    if (!crowded && inside.to - inside.from <= kMostBytes) {
        const Bytes bytes = log.value().bytes(inside.from, inside.to - inside.from);
        inside.bytes.assign(bytes.begin(), bytes.end());
    }
    return inside;
}

} // namespace core
