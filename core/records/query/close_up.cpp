// readCloseUp() does this for each segment that overlaps the range:
//   1. The offset index gives a position a little before the range.
//   2. The log is walked from there, and each batch or corrupt range becomes a brick. Offsets from a corrupt header are
//      moved to where they can be drawn: after the brick before, and inside the segment.
//   3. The bricks to which an index entry points are marked.
// At the end, the markers among the bricks give the transactions their outcomes.

#include "core/records/query/close_up.h"

#include <algorithm>
#include <array>
#include <map>

#include "core/format/record.h"
#include "core/records/query/serde_guess.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/record_stream.h"
#include "core/storage/segment/walk_order.h"

namespace core {

namespace {

constexpr std::uint64_t kMostCloseUpBytes = std::uint64_t{128} << 20;
constexpr std::size_t kBricksOfAnySize = 4; // so that even huge batches can be seen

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

class BrickCollector {
public:
    BrickCollector(CloseUp& closeUp, const RunContext& context)
        : closeUp_(closeUp)
        , context_({.stop = context.stop, .threads = 1})
    {
    }

    void addSegment(const Segment& segment, const FileContent& log, const OffsetIndexView& index)
    {
        segment_ = &segment;
        log_ = log.bytes();
        previous_.reset();
        const std::size_t entries = index.entries();
        const std::size_t below = entriesBelow(index, entries, closeUp_.from);
        const std::size_t firstBrick = closeUp_.bricks.size();

        const WalkOptions options{.from = startPosition(index, below)};
        const auto walked = walkLog(log, options, context_, [this](const WalkBlock& block) {
            return visitInOrder(
                block, [this](const WalkedBatch& found) { return addBatch(found); },
                [this](const DamagedRange& found) { return addDamage(found); });
        });
        if (walked && previous_) {
            keep(*previous_);
        }

        const std::span<Brick> added = std::span(closeUp_.bricks).subspan(firstBrick);
        for (std::size_t slot = below; slot < std::min(entries, below + CloseUp::kMostBricks); ++slot) {
            const auto pos = static_cast<std::uint64_t>(index.at(slot).position);
            if (const auto at = std::ranges::lower_bound(added, pos, {}, &Brick::pos);
                at != added.end() && at->pos() == pos) {
                at->indexed = true;
            }
        }
    }

private:
    /// The index may be corrupt, so an entry counts only if the log confirms it. Otherwise ever earlier ones are tried.
    std::uint64_t startPosition(const OffsetIndexView& index, std::size_t below) const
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

    std::int64_t nextOffset() const { return previous_ ? previous_->to : segment_->base.value; }
    std::int64_t segmentEnd() const { return segment_->nextBase.value_or(Offset{INT64_MAX}).value; }

    /// This and addDamage() return whether the walk should go on.
    bool addBatch(const WalkedBatch& walked)
    {
        const BatchHeader& header = walked.header;
        const std::int64_t base = header.baseOffset.value;
        const bool inOrder = base >= (previous_ ? previous_->from : segment_->base.value) && base < segmentEnd();

        // A compressed legacy message stores only its last offset, so it begins where the brick before it ends.
        const bool isWrapper = header.count < 0 && header.isLegacy();
        const bool beginsAtBase = inOrder && !(isWrapper && nextOffset() < base);
        Brick brick{.segment = segment_->base, .from = beginsAtBase ? base : nextOffset()};

        // A corrupt header can have a negative delta, or one that leads beyond the segment or overflows.
        const std::int64_t lastDelta = isWrapper && inOrder ? base - brick.from : std::max(header.lastOffsetDelta, 0);
        brick.to = lastDelta < segmentEnd() - brick.from ? brick.from + lastDelta + 1 : segmentEnd();
        brick.batch = batchRow(log_, header, walked.crcValid());
        return add(brick);
    }

    /// A corrupt range gets the offsets between the batches around it.
    bool addDamage(const DamagedRange& range)
    {
        Brick brick{.segment = segment_->base, .from = nextOffset()};
        const std::optional<Offset> after = range.atEnd ? segment_->nextBase : range.nextGood;
        brick.to = std::clamp(after.value_or(Offset{brick.from}).value, brick.from, std::max(brick.from, segmentEnd()));
        brick.batch = {.header = {.pos = range.from, .size = range.bytes}, .crcValid = false};
        brick.damage = range;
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
            closeUp_.hasBricks =
                count <= CloseUp::kMostBricks && (bytes_ <= kMostCloseUpBytes || count <= kBricksOfAnySize);
        }
    }

    CloseUp& closeUp_;
    const RunContext context_;
    const Segment* segment_ = nullptr;
    Bytes log_;
    std::optional<Brick> previous_;
    std::uint64_t bytes_ = 0;
};

/// The next marker of the producer decides, unless corrupt or missing bytes lie before it. So this goes backwards.
void addOutcomes(std::vector<Brick>& bricks)
{
    constexpr auto kAbortType = static_cast<std::int16_t>(ControlType::Abort);
    constexpr auto kCommitType = static_cast<std::int16_t>(ControlType::Commit);

    std::map<std::int64_t, TxnOutcome> nextMarker; // by producer ID
    for (auto brick = bricks.rbegin(); brick != bricks.rend(); ++brick) {
        BatchRow& row = brick->batch;
        const bool isFollowedByGap = brick != bricks.rbegin() && (brick - 1)->from != brick->to;
        if (!row.crcValid || isFollowedByGap) {
            nextMarker.clear();
        }

        if (row.header.isTransactional()) {
            if (row.crcValid && row.control == kAbortType) {
                nextMarker[row.header.producerId] = TxnOutcome::Aborted;
            } else if (row.crcValid && row.control == kCommitType) {
                nextMarker[row.header.producerId] = TxnOutcome::Committed;
            }
            const auto known = nextMarker.find(row.header.producerId);
            row.transaction = known != nextMarker.end() ? known->second : TxnOutcome::Unknown;
        }
    }
}

/// For the records that are parts of `inside`. A corrupt batch gets none, because they would hide its bytes.
std::map<std::uint64_t, std::string> guessesInside(const BatchInside& inside, const FileContent& log,
                                                   const InternalDecoder& decoder, const RunContext& context)
{
    const BatchHeader& header = inside.brick.batch.header;
    const auto first = std::ranges::find(inside.parts, BatchPart::Kind::Record, &BatchPart::kind);
    if (first == inside.parts.end() || !first->crcValid || header.isControl()) {
        return {};
    }
    const auto read = RecordStream::read(log, header, 0, context);
    if (!read) {
        return {};
    }

    const RecordStream& stream = *read.value();
    const std::uint64_t start = stream.fieldsPos();
    std::map<std::uint64_t, std::string> guesses;
    stream.forEach(stream.recordAt(first->pos - start).value_or(0), [&](std::uint64_t, const Record& record) {
        for (const RecordPart part : {RecordPart::Key, RecordPart::Value}) {
            if (const std::optional<std::string> guess = markedGuess(record, part, decoder)) {
                const Bytes stored = part == RecordPart::Key ? *record.key : *record.value;
                guesses[start + static_cast<std::uint64_t>(stored.data() - stream.bytes().data())] = *guess;
            }
        }
        return start + record.pos + record.length < inside.to;
    });
    return guesses;
}

} // namespace

Result<CloseUp> readCloseUp(const PartitionDir& partition, std::int64_t from, std::int64_t to,
                            const RunContext& context)
{
    CloseUp closeUp{from, to};
    BrickCollector collector(closeUp, context);
    for (const Segment& segment : partition.segments) {
        if (segment.base.value > to || (segment.nextBase && segment.nextBase->value <= from)) {
            continue;
        }
        if (const Result<FileContent> log = openFile(partition, segment.log.name); log && closeUp.hasBricks) {
            collector.addSegment(segment, log.value(),
                                 OffsetIndexView(openFileOrEmpty(partition, segment.index), segment.base));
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
                       const RunContext& context, const InternalDecoder* decoder)
{
    constexpr std::size_t kMostCloseUpParts = 600;
    constexpr std::uint64_t kMostBytes = std::uint64_t{256} << 10;
    const BatchHeader& header = brick.batch.header;
    BatchInside inside{brick, std::clamp(from, brick.pos(), header.end())};
    inside.to = std::clamp(to, inside.from, header.end());

    // The file may have changed since the brick was read.
    const Segment* const segment = partition.segment(brick.segment);
    const Result<FileContent> log =
        segment != nullptr ? openFile(partition, segment->log.name) : Result<FileContent>(FileContent());
    // The limit of 32 bits is that of the batch positions in FieldsOf.
    if (!log || header.end() > std::min<std::uint64_t>(log.value().size(), UINT32_MAX) ||
        wholeEntryAt(log.value().bytes(), brick.pos()) != header) {
        return inside;
    }

    inside.computedCrc = computeBatchCrc(log.value().bytes(brick.pos(), header.size), header.magic);
    inside.parts = storedParts(log.value(), header, inside.from, inside.to, kMostCloseUpParts, context);

    // If the records are too many to list, the last part stands for the rest of them, and the fields end before it.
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
    if (decoder != nullptr) {
        inside.guesses = guessesInside(inside, log.value(), *decoder, context);
    }
    return inside;
}

} // namespace core
