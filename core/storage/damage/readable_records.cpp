// One lost page makes two or three batches corrupt, although most of their records are still there. The reader goes
// through the range once, and looks for three things:
//
//   1. A batch header that fits between the neighbouring batches. The records after it are read up to the first damage,
//      in every codec.
//   2. Behind the damage, the rest of that batch, if it is uncompressed.
//   3. Records whose header is gone, unless a batch beside them is compressed. They only have offset deltas, but the
//      next batch can prove their offsets.
//
// Zeros, text and cuts can be seen (known_damage.h). A page of another file cannot, and it can hold well-formed records
// of another log. So a header or a run of records must be tied to something that belongs here, and a record that is
// followed by nonsense is left out, because the damage may begin inside it.

#include "core/storage/damage/readable_records.h"

#include <algorithm>
#include <utility>

#include "core/format/batch_layout.h"
#include "core/format/codec/cut_stream.h"
#include "core/io/pages_behind.h"
#include "core/storage/damage/record_run.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/damage/wrong_bytes.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

namespace {

constexpr std::uint64_t kHeaderMagicAt = at(kBatchV2, "magic");
constexpr std::uint64_t kStopCheckBytes = std::uint64_t{1} << 20;
/// Binary data can look like a short record by chance, as 0C and six zeros do.
constexpr std::uint64_t kShortestLoneRecord = 24;
/// So many batches are examined on each side of the range for traces of compaction.
constexpr int kCompactionWitnesses = 256;
/// Without the cleaner's checkpoint, so many batches must show that they have lost nothing.
constexpr int kFewestCompactionWitnesses = 32;
/// A misplaced page brings no more valid batches than this, even if it is two pages.
constexpr std::uint64_t kLongestMisplacedRun = 2 * kDiskPageBytes;
/// Real records are parsed once or twice. Only crafted bytes need more, and their rest is left unread.
constexpr std::uint64_t kMostEffortPerByte = 4;

bool hasAllItsOffsets(const BatchHeader& header)
{
    return header.count - 1 == header.lastOffsetDelta;
}

/// How many batches from `pos` on are as the producer wrote them. Nothing if one has gaps or a delete horizon, as the
/// log cleaner leaves them.
std::optional<int> countUncompacted(Bytes log, std::uint64_t pos, std::uint64_t end)
{
    std::optional<Offset> expected;
    int seen = 0;
    for (; seen < kCompactionWitnesses && pos < end; ++seen) {
        const std::optional<BatchHeader> header = wholeEntryAt(log, pos);
        if (!header || header->isLegacy() || !plausibleHeader(*header)) {
            break;
        }
        if (!hasAllItsOffsets(*header) || header->hasDeleteHorizon() || (expected && header->baseOffset != *expected)) {
            return std::nullopt;
        }
        expected = header->nextOffset();
        pos = header->end();
    }
    return seen;
}

class CorruptRangeReader {
public:
    CorruptRangeReader(const FileContent& log, const CorruptRange& range, const RunContext& context,
                       const std::function<bool(const ReadableRecord&)>& sink)
        : log_(log)
        , range_(range)
        , end_(range.bytes.to)
        , context_(context)
        , sink_(sink)
        , damage_(log, range.bytes, range.located, context)
        , foreignEnd_(foreignEndOf(log, range))
        , nextOffset_(foreignEnd_ == ForeignEnd::Beginning ? Offset{0} : std::max(range.firstOffset, Offset{0}))
        , endOffset_(range.endOffset.value_or(Offset{INT64_MAX}))
        , nextFreeOffset_(nextOffset_)
    {
        // A following batch whose offsets go backwards is itself out of place, and says nothing about this range.
        const std::optional<BatchHeader> following = wholeEntryAt(log.bytes(), end_);
        if (following && following->baseOffset > nextOffset_ && following->baseOffset < endOffset_) {
            endOffset_ = following->baseOffset;
            following_ = following;
        }
    }

    void read()
    {
        const std::uint64_t mostEffort = kMostEffortPerByte * (end_ - range_.bytes.from);
        PagesBehind pages(log_, range_.bytes.from);
        std::uint64_t stopCheckAt = 0;

        for (std::uint64_t pos = range_.bytes.from; pos < end_ && goesOn_ && runs_.effort() <= mostEffort;) {
            if (pos >= stopCheckAt) {
                if (context_.stopRequested()) {
                    return;
                }
                pages.reached(pos);
                stopCheckAt = pos + kStopCheckBytes;
            }

            const ByteSpan damage = damage_.next(pos);
            if (pos >= damage.from) {
                pos = damage.to;
                isBehindDamage_ = true;
            } else {
                pos = readAt({log_.bytes().first(end_), damage.from}, pos);
            }
        }
    }

private:
    /// Returns where to look next.
    std::uint64_t readAt(const RecordBytes& file, std::uint64_t pos)
    {
        if (const std::optional<BatchHeader> header = headerAt(file, pos); header && belongsHere(*header)) {
            return readBatch(file, *header);
        }
        if (recordOpeningAt(file, pos).state != RecordOpening::State::Valid) {
            return pos + 1;
        }

        const RecordRun run = runs_.measure(file, pos, {});
        if (run.count == 0 || !beginsCredibly(run)) {
            return pos + 1;
        }
        if (isRestOfBatch(file, run)) {
            giveRun(file, run, *batch_, false);
        } else {
            readWithoutHeader(file, run);
        }
        isBehindDamage_ = false;
        return run.to;
    }

    /// A header that is free of known damage, and whose offsets fit between what was read and what follows.
    std::optional<BatchHeader> headerAt(const RecordBytes& file, std::uint64_t pos) const
    {
        if (pos + kMinBatchBytesV2 > file.intactEnd || file.bytes[pos + kHeaderMagicAt] != std::byte{2}) {
            return std::nullopt;
        }
        std::optional<BatchHeader> header = readTornHeader(file.bytes.subspan(pos));
        const bool isWellFormed = header && header->size >= kMinBatchBytesV2 && plausibleHeader(*header) &&
                                  header->lastOffsetDelta >= std::max(header->count - 1, 0);
        if (!isWellFormed) {
            return std::nullopt;
        }
        header->pos = {static_cast<std::int64_t>(pos)};
        const bool fits = header->baseOffset >= nextOffset_ && header->baseOffset < endOffset_ &&
                          header->lastOffsetDelta < endOffset_ - header->baseOffset;
        return fits ? header : std::nullopt;
    }

    std::optional<BatchHeader> headerAhead(std::uint64_t pos) const
    {
        return isHeaderDamaged(pos) ? std::nullopt : headerAt({log_.bytes().first(end_), end_}, pos);
    }

    bool isHeaderDamaged(std::uint64_t pos) const { return damage_.touches({pos, pos + kMinBatchBytesV2}); }

    /// Whether the header stands where the batch before it ends, or ends where the batch with its next offset begins.
    bool belongsHere(const BatchHeader& header) const
    {
        const auto pos = static_cast<std::uint64_t>(header.pos.value);
        if (pos == range_.bytes.from) {
            return foreignEnd_ != ForeignEnd::Beginning;
        }
        if (batch_ && pos == batch_->end()) {
            return true;
        }
        if (liesInsideBatch(pos)) { // a page of another log can have two batches that vouch for each other
            return false;
        }
        const std::optional<BatchHeader> next =
            header.end() < log_.size() ? readTornHeader(log_.bytes().subspan(header.end())) : std::nullopt;
        return next && next->baseOffset == header.nextOffset();
    }

    /// Whether `pos` is before the end of the batch that was read last, and what follows that batch confirms its
    /// length.
    bool liesInsideBatch(std::uint64_t pos) const
    {
        if (!batch_ || pos >= batch_->end()) {
            return false;
        }
        return batch_->end() == end_ || (batch_->end() < end_ && headerAhead(batch_->end()).has_value());
    }

    /// Step 1. Returns the end of what it has read.
    std::uint64_t readBatch(const RecordBytes& file, const BatchHeader& header)
    {
        batch_ = header;
        nextOffset_ = header.nextOffset();
        lastDelta_ = -1;
        isBehindDamage_ = false;

        const std::uint64_t payload = static_cast<std::uint64_t>(header.pos.value) + kMinBatchBytesV2;
        const std::uint64_t payloadEnd = std::min(header.end(), file.intactEnd);
        if (header.codec() == CodecId::None) {
            const RecordBytes records{file.bytes.first(std::min(header.end(), end_)), payloadEnd};
            return readFirstRecords(records, payload, header);
        }

        decompressCutStream(header.codec(), file.bytes.subspan(payload, payloadEnd - payload), kDefaultMaxDecompressed,
                            decompressed_);
        readFirstRecords({decompressed_, decompressed_.size()}, 0, header);
        // If a cut has shortened the batch, the next one begins before its declared end.
        return endsAtBatch(header.end()) ? payloadEnd : payload;
    }

    std::uint64_t readFirstRecords(const RecordBytes& records, std::uint64_t from, const BatchHeader& header)
    {
        const DeltaRule rule{.highest = header.lastOffsetDelta, .allowsGaps = !hasAllItsOffsets(header)};
        const RecordRun run = runs_.measure(records, from, rule);
        if (run.count == 0 || run.count > header.count || (!rule.allowsGaps && run.firstDelta != 0)) {
            return from;
        }

        const bool isComplete = run.count == header.count;
        const bool isLastSound = isComplete ? header.codec() != CodecId::None || endsAtBatch(run.to)
                                            : isFollowedByRecordOrDamage(records, run, rule);
        giveRun(records, isLastSound ? run : run.withoutLast(), header, true);
        return run.to;
    }

    static bool isFollowedByRecordOrDamage(const RecordBytes& records, const RecordRun& run, const DeltaRule& rule)
    {
        const RecordOpening next = recordOpeningAt(records, run.to);
        return next.state == RecordOpening::State::Cut ||
               (next.state == RecordOpening::State::Valid && rule.admits(run, next.offsetDelta));
    }

    /// Whether a batch begins at `pos`, or would but for known damage.
    bool endsAtBatch(std::uint64_t pos) const
    {
        if (pos >= end_) {
            return pos == end_;
        }
        return isHeaderDamaged(pos) || headerAhead(pos).has_value();
    }

    /// The first record behind damage has nothing before it that vouches for its framing.
    static bool beginsCredibly(const RecordRun& run)
    {
        return run.beginsWithoutGap || run.firstLength >= kShortestLoneRecord;
    }

    /// Step 2: whether the run is a later part of the batch whose header was read last.
    bool isRestOfBatch(const RecordBytes& file, const RecordRun& run)
    {
        if (!batch_ || batch_->codec() != CodecId::None || run.to > batch_->end()) {
            return false;
        }
        const bool isDense = hasAllItsOffsets(*batch_);
        const DeltaRule rule{.lowest = lastDelta_ + 1, .highest = batch_->lastOffsetDelta, .allowsGaps = !isDense};
        if (run.firstDelta < rule.lowest || run.lastDelta > rule.highest || (isDense && run.hasGaps())) {
            return false;
        }

        if (run.to == batch_->end()) {
            return (!isDense || run.lastDelta == batch_->lastOffsetDelta) && endsAtBatch(run.to);
        }
        // Between two holes of one batch, the run must reach the second one.
        return isBehindDamage_ && file.intactEnd < end_ && reachesDamage(file, run, rule);
    }

    /// Whether the record after the run, if there is one, is incomplete only because of the damage or the end ahead.
    static bool reachesDamage(const RecordBytes& file, const RecordRun& run, const DeltaRule& rule)
    {
        const RecordOpening next = recordOpeningAt(file, run.to);
        return isFollowedByRecordOrDamage(file, run, rule) &&
               (next.state == RecordOpening::State::Cut || next.end >= file.intactEnd);
    }

    void giveRun(const RecordBytes& records, const RecordRun& run, const BatchHeader& header, bool startsBatch)
    {
        const bool isCompressed = header.codec() != CodecId::None;
        std::int64_t index = 0;
        goesOn_ = runs_.forEach(records, run, header, [&](const Record& record) {
            const bool followsPrevious = startsBatch || index > 0;
            ++index;
            const bool endsBatch = isCompressed ? index == header.count : record.pos + record.length == header.end();
            return sink_({record, &header, true, followsPrevious, endsBatch, records.bytes}) &&
                   !context_.stopRequested();
        });
        lastDelta_ = run.lastDelta;
        nextFreeOffset_ = header.baseOffset + (lastDelta_ + 1);
    }

    /// Step 3.
    void readWithoutHeader(const RecordBytes& file, const RecordRun& run)
    {
        const std::optional<BatchHeader> next = run.to == end_ ? following_ : headerAhead(run.to);
        // What a codec could not shorten stands in its stream nearly unchanged, and looks like records.
        const auto isCompressed = [](const std::optional<BatchHeader>& each) {
            return each && each->codec() != CodecId::None;
        };
        if (isCompressed(batch_) || isCompressed(next) || isCompressed(following_)) {
            return;
        }

        if (run.to == end_ && foreignEnd_ == ForeignEnd::End) {
            return;
        }

        const bool isTiedToNext = next && (run.to == end_ || belongsHere(*next));
        const bool liesBetweenDamage = isBehindDamage_ && run.count > 1 && reachesDamage(file, run, {});
        const bool endsTheRange = run.to == end_ && run.count > 1;
        if (!isTiedToNext && !liesBetweenDamage && !endsTheRange) {
            return;
        }

        const std::optional<Offset> base = isTiedToNext ? provenBaseOffset(run, *next) : baseOffsetAtSegmentEnd(run);
        if (!base && isTiedToNext) {
            nextFreeOffset_ = std::max(nextFreeOffset_, next->baseOffset + -run.count);
        }

        bool followsPrevious = false;
        goesOn_ = runs_.forEach(file, run, {.baseOffset = base.value_or(Offset{0})}, [&](const Record& read) {
            Record record = read;
            record.timestamp = {-1};
            record.offset = base ? record.offset : nextFreeOffset_;
            nextFreeOffset_ = record.offset + 1;
            const bool endsBatch = isTiedToNext && record.pos + record.length == run.to;
            return sink_({record, nullptr, base.has_value(), std::exchange(followsPrevious, true), endsBatch,
                          file.bytes}) &&
                   !context_.stopRequested();
        });
        if (base) {
            nextOffset_ = *base + (std::int64_t{run.lastDelta} + 1);
        }
    }

    /// The base offset of the batch that ends with `run`, just before `next`.
    std::optional<Offset> provenBaseOffset(const RecordRun& run, const BatchHeader& next)
    {
        const Offset base = next.baseOffset + (-std::int64_t{run.lastDelta} - 1);
        if (base < nextOffset_) {
            return std::nullopt;
        }
        if (base == nextOffset_) { // there is no room for any other
            return base;
        }

        // Otherwise the last record must have the offset just below the next batch, and compaction can break that.
        if (run.hasGaps() || mayHaveLostRecords()) {
            return std::nullopt;
        }
        return base;
    }

    /// The name of the next segment proves the base offset of the last batch, if it leaves no room for any other.
    std::optional<Offset> baseOffsetAtSegmentEnd(const RecordRun& run) const
    {
        const bool fillsSegment = nextOffset_ + (std::int64_t{run.lastDelta} + 1) == range_.endOffset;
        return run.to == log_.size() && fillsSegment ? std::optional(nextOffset_) : std::nullopt;
    }

    bool mayHaveLostRecords()
    {
        if (!mayBeCompacted_) {
            mayBeCompacted_ = mayBeCompacted(log_, range_);
        }
        return *mayBeCompacted_ || (batch_ && !hasAllItsOffsets(*batch_));
    }

    const FileContent& log_;
    const CorruptRange& range_;
    const std::uint64_t end_;
    const RunContext& context_;
    const std::function<bool(const ReadableRecord&)>& sink_;

    KnownDamage damage_;
    RecordRunReader runs_;
    std::vector<std::byte> decompressed_;

    const ForeignEnd foreignEnd_;
    Offset nextOffset_;     // no later batch can begin below it
    Offset endOffset_;      // every offset of the range is below it
    Offset nextFreeOffset_; // after the last record that was given
    std::optional<BatchHeader> following_;
    std::optional<BatchHeader> batch_; // the last one whose header was read
    std::int64_t lastDelta_ = -1;      // of the last record that was read of it
    bool isBehindDamage_ = false;      // no record was found since the last known damage
    bool goesOn_ = true;
    std::optional<bool> mayBeCompacted_;
};

} // namespace

bool mayBeCompacted(const FileContent& log, const CorruptRange& range)
{
    if (range.isCompacted == Tri::Yes) {
        return true;
    }
    const std::optional<int> before = countUncompacted(log.bytes(), 0, range.bytes.from);
    const std::optional<int> after = countUncompacted(log.bytes(), range.bytes.to, log.size());
    return !before || !after || (range.isCompacted == Tri::Unknown && *before + *after < kFewestCompactionWitnesses);
}

ForeignEnd foreignEndOf(const FileContent& log, const CorruptRange& range)
{
    const std::optional<BatchHeader> following = wholeEntryAt(log.bytes(), range.bytes.to);
    if (!following) {
        return ForeignEnd::None;
    }

    // Records can be smaller than those of the next batch, but hardly by this factor.
    constexpr std::uint64_t kMostTimesSmaller = 16;
    const std::uint64_t batches = 1 + kMostTimesSmaller * range.bytes.size() / following->size;
    const std::uint64_t mostOffsets = batches * static_cast<std::uint64_t>(std::max(following->count, 1));
    const bool goesBack = following->baseOffset < range.firstOffset;
    const bool leaps = !goesBack && std::cmp_greater(following->baseOffset - range.firstOffset, mostOffsets);
    if (!goesBack && (!leaps || mayBeCompacted(log, range))) {
        return ForeignEnd::None;
    }

    const auto [from, to] = range.bytes;
    if (!liesInValidBatches(log, {to, std::min(to + kLongestMisplacedRun, log.size())})) {
        return ForeignEnd::End;
    }
    const bool followsShortRun =
        from > 0 && !liesInValidBatches(log, {from - std::min(from, kLongestMisplacedRun), from});
    return followsShortRun ? ForeignEnd::Beginning : ForeignEnd::None;
}

void readCorruptRange(const FileContent& log, const CorruptRange& range, const RunContext& context,
                      const std::function<bool(const ReadableRecord&)>& sink)
{
    if (range.bytes.from < range.bytes.to && range.bytes.to <= log.size() && !log.hasUnreadable(range.bytes)) {
        CorruptRangeReader(log, range, context, sink).read();
    }
}

} // namespace core
