// Three steps:
//
//   1. The readable records become parts, with their batch headers. So do the overwritten bytes.
//   2. The bytes between those parts are named by what stands before and after them.
//   3. The overwritten or invalid bytes get the offsets that are missing around them.

#include "core/storage/damage/corrupt_parts.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/storage/damage/valid_sample.h"

namespace core {

namespace {

using PartKind = CorruptPart::Kind;

/// Limits the memory for a range with very many holes. What follows them is shown as invalid bytes.
constexpr std::size_t kMostCorruptParts = 20'000;
constexpr std::uint64_t kSmallestCachedRange = std::uint64_t{1} << 20;
constexpr std::size_t kCachedRanges = 4;

bool hasReadableRecords(const CorruptPart& part)
{
    return part.run.count > 0;
}

/// Whether a well-formed record lies in bytes from which none was read. It was left out for lack of proof, for example
/// because of zeros in its value, and may be untouched. Bytes that would take long to search may have one too.
bool mayHoldWholeRecord(const FileContent& log, ByteSpan span)
{
    constexpr std::uint64_t kMostSearched = std::uint64_t{1} << 20;
    const RecordBytes records{log.bytes(), span.to};
    RecordRunReader reader;
    for (std::uint64_t pos = span.from; pos < span.to; ++pos) {
        if (pos - span.from + reader.effort() > kMostSearched || reader.measure(records, pos, {}).count > 0) {
            return true;
        }
    }
    return false;
}

class RangeDivider {
public:
    RangeDivider(const FileContent& log, const CorruptRange& range, const RunContext& context)
        : log_(log)
        , range_(range)
        , context_(context)
        , sample_(sampleAround(log, range.bytes))
        , mayBeCompacted_(range.isCompacted != Tri::No && mayBeCompacted(log, range))
        , damage_(log, range.bytes, range.located, context)
    {
    }

    CorruptParts divide(std::optional<Offset> nextOffset, std::span<const WrongBytes> copies)
    {
        readCorruptRange(log_, range_, context_, [this](const ReadableRecord& readable) {
            addRecord(readable);
            return true;
        });
        result_.offsetsCountRecords = !mayBeCompacted_ && sample_.offsetsCountRecords();
        result_.wrong = withCopies(findWrongBytes(log_, range_.bytes, context_), copies, range_.bytes);
        addOverwritten();
        std::ranges::stable_sort(found_, {}, [](const CorruptPart& part) { return part.bytes.from; });

        for (CorruptPart& part : found_) {
            // A compressed batch declares its length, but damage or the next batch can begin before that. A record
            // without headers ends in a zero, which is then not a part of the zeros after it.
            if (end() > part.bytes.from && result_.parts.back().kind == PartKind::Compressed) {
                result_.parts.back().bytes.to = part.bytes.from;
            }
            part.bytes.from = std::max(part.bytes.from, end());
            fillUpTo(part.bytes.from, &part);
            append(part);
        }
        fillUpTo(range_.bytes.to, nullptr);
        std::erase_if(result_.parts, [](const CorruptPart& part) { return part.bytes.from >= part.bytes.to; });

        findLostOffsets(nextOffset);
        return std::move(result_);
    }

private:
    /// Step 1.
    void addRecord(const ReadableRecord& readable)
    {
        ++result_.readable;
        result_.withOffset += readable.hasOffset ? 1 : 0;
        isFull_ = isFull_ || found_.size() >= kMostCorruptParts;
        if (isFull_) {
            return;
        }

        const Record& record = readable.record;
        const BatchHeader* const batch = readable.batch;
        const bool startsBatch = batch != nullptr && batch->pos != lastHeader_;
        if (startsBatch) {
            const auto pos = static_cast<std::uint64_t>(batch->pos.value);
            found_.push_back({.kind = PartKind::Header, .bytes = {pos, pos + kMinBatchBytesV2}, .batch = *batch});
            lastHeader_ = batch->pos;
        }
        if (startsBatch || !readable.followsPrevious) {
            found_.push_back(partBeginningWith(readable));
        }

        CorruptPart& part = found_.back();
        ++part.run.count;
        part.run.to = record.pos + record.length;
        if (part.baseOffset) {
            part.run.lastDelta = static_cast<std::int32_t>(record.offset - *part.baseOffset);
        }
        if (part.kind == PartKind::Records) {
            part.bytes.to = part.run.to;
        }
    }

    CorruptPart partBeginningWith(const ReadableRecord& readable)
    {
        const Record& record = readable.record;
        CorruptPart part{.kind = PartKind::Records, .bytes = {record.pos, record.pos}, .run = {.from = record.pos}};
        if (readable.batch == nullptr) {
            part.run.firstDelta = recordOpeningAt({log_.bytes(), log_.size()}, record.pos).offsetDelta;
            if (readable.hasOffset) {
                part.baseOffset = record.offset + -std::int64_t{part.run.firstDelta};
            }
            return part;
        }

        const BatchHeader& batch = *readable.batch;
        part.batch = batch;
        part.baseOffset = batch.baseOffset;
        part.run.firstDelta = static_cast<std::int32_t>(record.offset - batch.baseOffset);
        if (batch.codec() != CodecId::None) {
            part.kind = PartKind::Compressed;
            part.bytes = {found_.back().bytes.to, std::min(batch.end(), range_.bytes.to)};
            part.intactEnd = std::min(part.bytes.to, damage_.next(part.bytes.from).from);
        }
        return part;
    }

    void addOverwritten()
    {
        const std::vector<CorruptPart> readable = found_;
        for (const WrongBytes& wrong : result_.wrong) {
            if (wrong.kind == WrongBytes::Kind::Copy) {
                addCopyBetween(readable, wrong);
            } else if (wrong.kind != WrongBytes::Kind::FlippedBit) {
                found_.push_back({.kind = PartKind::Overwritten, .bytes = wrong.bytes, .content = wrong});
            }
        }
    }

    /// The records were read without knowing of the copy, so some of them can lie in it, or it in one of them.
    void addCopyBetween(std::span<const CorruptPart> readable, const WrongBytes& copy)
    {
        const ByteSpan bytes{std::max(copy.bytes.from, range_.bytes.from), std::min(copy.bytes.to, range_.bytes.to)};
        std::uint64_t pos = bytes.from;
        const auto addUpTo = [&](std::uint64_t to) {
            if (pos < to) {
                found_.push_back({.kind = PartKind::Overwritten, .bytes = {pos, to}, .content = copy});
            }
        };
        for (const CorruptPart& part : readable) {
            const bool endsAtCopy = part.kind == PartKind::Compressed && part.bytes.from < bytes.from;
            if (part.bytes.overlaps(bytes) && !endsAtCopy) {
                addUpTo(part.bytes.from);
                pos = std::max(pos, part.bytes.to);
            }
        }
        addUpTo(bytes.to);
    }

    std::uint64_t end() const { return result_.parts.empty() ? range_.bytes.from : result_.parts.back().bytes.to; }

    void append(const CorruptPart& part)
    {
        if (part.kind == PartKind::Header) {
            batchEnd_ = part.batch ? part.batch->end() : 0;
        }
        result_.parts.push_back(part);
    }

    /// Step 2. `next` begins at `to`, and is null at the end of the range.
    void fillUpTo(std::uint64_t to, const CorruptPart* next)
    {
        while (end() < to) {
            const ByteSpan gap{end(), to};
            const bool mayHaveStructure = result_.parts.size() < 2 * kMostCorruptParts;
            append(mayHaveStructure ? firstPartOf(gap, next) : CorruptPart{.bytes = gap});
        }
    }

    CorruptPart firstPartOf(ByteSpan gap, const CorruptPart* next) const
    {
        if (result_.parts.empty() || gap.from == batchEnd_) {
            return entryAt(gap);
        }

        const CorruptPart& previous = result_.parts.back();
        const bool followsHeader = previous.kind == PartKind::Header && previous.batch;
        if (followsHeader && previous.batch->codec() != CodecId::None) {
            const std::uint64_t to = batchEnd_ > gap.from ? std::min(batchEnd_, gap.to) : gap.to;
            return {.kind = PartKind::Compressed, .bytes = {gap.from, to}, .batch = previous.batch};
        }
        if (followsHeader || previous.kind == PartKind::Records) {
            return brokenRecordAt(gap, previous);
        }

        const bool precedesLaterRecord = next != nullptr && next->kind == PartKind::Records && next->run.firstDelta > 0;
        if (previous.kind == PartKind::Overwritten && precedesLaterRecord) {
            CorruptPart part{.kind = PartKind::RecordEnd, .bytes = gap};
            if (next->baseOffset && !mayBeCompacted_) {
                part.offset = *next->baseOffset + (next->run.firstDelta - 1);
            }
            return part;
        }
        return {.bytes = gap};
    }

    /// What stands where a batch should begin. Text and noise have no magic byte, or no sensible offset.
    CorruptPart entryAt(ByteSpan gap) const
    {
        const Bytes bytes = log_.bytes(gap.from, gap.to - gap.from);
        if (bytes.size() <= kMagicAt || bytes[kMagicAt] > std::byte{2} || bytes[0] != std::byte{0}) {
            return {.bytes = gap};
        }

        std::optional<BatchHeader> header = readTornHeader(bytes);
        if (header) {
            header->pos = {static_cast<std::int64_t>(gap.from)};
        }
        if (bytes[kMagicAt] == std::byte{2}) {
            const ByteSpan span{gap.from, std::min(gap.from + kMinBatchBytesV2, gap.to)};
            return {.kind = PartKind::Header, .bytes = span, .batch = header};
        }
        if (!header || header->size <= kMagicAt) {
            return {.bytes = gap};
        }
        return {.kind = PartKind::OldMessage, .bytes = {gap.from, std::min(header->end(), gap.to)}, .batch = header};
    }

    CorruptPart brokenRecordAt(ByteSpan gap, const CorruptPart& previous) const
    {
        const RecordOpening opening = recordOpeningAt({log_.bytes(), gap.to}, gap.from);
        if (opening.state == RecordOpening::State::Invalid) {
            return {.bytes = gap};
        }

        CorruptPart part{.kind = PartKind::BrokenRecord, .bytes = gap, .batch = previous.batch};
        if (opening.state == RecordOpening::State::Valid) {
            part.bytes.to = std::clamp(opening.end, gap.from + 1, gap.to);

            // The damage may be in the delta, so only the expected one is believed.
            const bool isFirst = previous.kind == PartKind::Header;
            const bool isExpected = opening.offsetDelta == (isFirst ? 0 : std::int64_t{previous.run.lastDelta} + 1);
            const std::optional<Offset> base = isFirst ? previous.batch->baseOffset : previous.baseOffset;
            if (isExpected && base) {
                part.offset = *base + opening.offsetDelta;
            }
        }
        return part;
    }

    /// Step 3. Between two readable records, the first overwritten part gets the offsets, or else the first invalid
    /// one.
    void findLostOffsets(std::optional<Offset> nextOffset)
    {
        // A copy that reaches beyond the range has brought the batch there.
        const ForeignEnd foreign = foreignEndOf(log_, range_);
        const bool hasWrong = !result_.wrong.empty();
        const bool beginsForeign =
            foreign == ForeignEnd::Beginning || (hasWrong && result_.wrong.front().bytes.from < range_.bytes.from);
        const bool endsForeign =
            foreign == ForeignEnd::End || (hasWrong && result_.wrong.back().bytes.to > range_.bytes.to);
        result_.hasForeignNeighbour = beginsForeign || endsForeign;

        Offset expected = range_.firstOffset;
        bool knowsExpected = !beginsForeign;
        CorruptPart* hole = nullptr;
        bool mayHideRecords = false; // one of the parts since the last readable record does
        const auto reach = [&](std::optional<Offset> offset) {
            if (hole != nullptr && knowsExpected && offset) {
                hole->lostFrom = expected;
                hole->lostEnd = *offset;
                // Zeros that have only replaced the padding of a value have left its record as it was.
                const bool mayBePadding =
                    hole->content.kind == WrongBytes::Kind::Zeros && sample_.longestZeros > kZerosInHeader;
                const bool mayBeIntact = hole->kind == PartKind::Invalid || mayHideRecords || mayBePadding;
                hole->losesAtMost = mayBeIntact || !result_.offsetsCountRecords;
            }
            mayHideRecords = false;
            hole = nullptr;
        };

        for (CorruptPart& part : result_.parts) {
            const bool isFirstOverwritten =
                part.kind == PartKind::Overwritten && (hole == nullptr || hole->kind == PartKind::Invalid);
            if (isFirstOverwritten || (part.kind == PartKind::Invalid && hole == nullptr)) {
                hole = &part;
            }

            if (hasReadableRecords(part) && part.baseOffset) {
                reach(*part.baseOffset + part.run.firstDelta);
                expected = *part.baseOffset + (std::int64_t{part.run.lastDelta} + 1);
                knowsExpected = true;
            } else if (hasReadableRecords(part)) {
                reach(std::nullopt);
                knowsExpected = false;
            } else if (part.kind != PartKind::Overwritten && part.kind != PartKind::Header && !mayHideRecords) {
                mayHideRecords = mayHoldWholeRecord(log_, part.bytes);
                result_.mayHideRecords = result_.mayHideRecords || mayHideRecords;
            }
        }
        reach(isFull_ || endsForeign ? std::nullopt : nextOffset);
    }

    const FileContent& log_;
    const CorruptRange& range_;
    const RunContext& context_;
    const ValidSample sample_;
    const bool mayBeCompacted_;
    KnownDamage damage_;
    std::vector<CorruptPart> found_;
    bool isFull_ = false; // `found_` lacks the later records
    FilePos lastHeader_ = {-1};
    std::uint64_t batchEnd_ = 0; // as the last header of the result declares it
    CorruptParts result_;
};

} // namespace

CorruptParts divideCorruptRange(const FileContent& log, const CorruptRange& range, std::optional<Offset> nextOffset,
                                std::span<const WrongBytes> copies, const RunContext& context)
{
    return RangeDivider(log, range, context).divide(nextOffset, copies);
}

std::shared_ptr<const CorruptParts> CorruptPartsCache::partsOf(Offset segment, const FileContent& log,
                                                               const CorruptRange& range,
                                                               std::optional<Offset> nextOffset,
                                                               std::span<const WrongBytes> copies,
                                                               const RunContext& context)
{
    std::unique_lock lock(mutex_);
    for (const Entry& entry : entries_) {
        if (entry.segment == segment && entry.range.bytes == range.bytes &&
            entry.range.isCompacted == range.isCompacted && entry.copies == copies.size()) {
            return entry.parts;
        }
    }
    lock.unlock();

    auto parts = std::make_shared<const CorruptParts>(divideCorruptRange(log, range, nextOffset, copies, context));
    if (range.bytes.to - range.bytes.from >= kSmallestCachedRange && !context.stopRequested()) {
        lock.lock();
        entries_.push_front({segment, range, copies.size(), parts});
        entries_.resize(std::min(entries_.size(), kCachedRanges));
    }
    return parts;
}

} // namespace core
