// A batch can have millions of records, so its blocks are first only listed, as functions that make them. The list
// keeps those near the anchor, and ends when it has enough after it.
//
// Near a fault, the records in the middle of a run are folded into one row, so that the fault and the batch headers
// around it fit on one screen.

#include "core/report/bytes/unit_blocks.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/format/codec/cut_stream.h"
#include "core/format/inner_message.h"
#include "core/report/bytes/block_maker.h"
#include "core/report/bytes/flipped_bit.h"
#include "core/report/indexes/batch_locator.h"
#include "core/storage/damage/proven_zeros.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/segment/record_stream.h"

namespace core {

namespace {

constexpr std::uint64_t kMostShownDecompressed = std::uint64_t{256} << 20;

/// Which records of a run keep their rows.
struct RunFolding {
    std::int64_t count = 0; // 0: the run is not folded
    std::int64_t shownFirst = 0;
    std::int64_t shownLast = 1;

    std::int64_t folded() const { return count - shownFirst - shownLast; }
    bool folds(std::int64_t index) const { return folded() > 1 && index >= shownFirst && index < count - shownLast; }
};

/// A compressed message of the old formats stores its last offset, but every batch is named after its first.
BatchRow namedByFirstOffset(BatchRow batch, std::optional<Offset> first)
{
    if (first && isWrapper(batch.header)) {
        batch.header.baseOffset = *first;
    }
    return batch;
}

std::optional<Offset> firstOffsetIn(const RecordStream& stream)
{
    std::optional<Offset> first;
    stream.forEach(0, [&first](std::uint64_t /*number*/, const Record& record) {
        first = record.offset;
        return false;
    });
    return first;
}

class OutlineBuilder {
public:
    OutlineBuilder(BlockMaker maker, const RunContext& context)
        : maker_(std::make_shared<const BlockMaker>(std::move(maker)))
        , request_(maker_->request)
        , context_(context)
    {
    }

    const BlockMaker& maker() const { return *maker_; }
    UnitOutline take() { return std::move(outline_); }

    void addHeading(const Text& headline, const Text& note = {}, std::int64_t exportable = 0)
    {
        add(placeInFile(maker_->unit), [=](const BlockMaker& maker) {
            ByteBlock block = maker.heading(headline, note);
            block.exportable = exportable;
            return block;
        });
    }

    /// A batch that has all its bytes, although it may fail its CRC. `expected` follows from the batches before it.
    void addWholeBatch(const BatchRow& batch, const std::shared_ptr<const RecordStream>& stream, Offset expected,
                       bool isNearFault)
    {
        const BatchHeader& header = batch.header;
        const BlockState state = batch.crcValid ? BlockState::CrcValid : BlockState::Corrupt;

        // An old message that is not compressed is a batch and its record at once.
        const bool standsAlone = header.isLegacy() && !stream->isCompressed();
        const BatchRow named = namedByFirstOffset(batch, batch.crcValid ? firstOffsetIn(*stream) : expected);
        enterBatch({.title = standsAlone ? Text() : batchTitleText(named.header.baseOffset),
                    .state = state,
                    .failsCrc = !batch.crcValid});
        if (!standsAlone) {
            addHeader({maker_->unit, stream->filePos()}, named, state);
        }
        if (stream->isCompressed()) {
            addCompressed({stream->filePos(), header.end()}, named.header, decompressionNote(*stream));
        }

        const BlockState recordState = batch.crcValid ? BlockState::None : BlockState::Unverified;
        const auto source = std::make_shared<const RecordSource>(
            RecordSource{.owner = stream,
                         .bytes = stream->isCompressed() ? stream->bytes() : maker_->log.bytes(),
                         .batch = batch,
                         .state = standsAlone ? state : recordState});

        // The record with a flipped bit divides the batch into two runs, and is the first of the second.
        const auto count = static_cast<std::int64_t>(stream->records());
        const std::int64_t flipped = flippedRecordOf(*stream).value_or(count);
        beginRun({.count = isNearFault ? flipped : 0, .shownFirst = batch.crcValid ? 0 : 2});
        std::uint64_t end = stream->fieldsPos();
        stream->forEach(0, [&](std::uint64_t number, const Record& record) {
            if (std::cmp_equal(number, flipped)) {
                beginRun({.count = isNearFault ? count - flipped : 0, .shownFirst = 2});
            }
            const std::uint64_t pos = stream->fieldsPos() + record.pos;
            end = pos + record.length;
            return addRecord(source, {pos, record.length, record.offset, static_cast<std::int64_t>(number)});
        });

        if (const ByteSpan rest{end, stream->fieldsPos() + stream->bytes().size()}; rest.from < rest.to && !isFull()) {
            const Text why = stream->fault() == RecordFault::None ? Text() : faultText(stream->fault());
            add(maker_->placeOf(*source, rest.from),
                [=](const BlockMaker& maker) { return maker.undecodable(*source, rest, why); });
        }
    }

    void addBatchesWithReadError(ByteSpan batches)
    {
        std::uint64_t pos = batches.from;
        const auto addReadableUpTo = [&](std::uint64_t end) {
            if (const ByteSpan span{pos, end}; span.size() > 0) {
                add(placeInFile(pos), [span](const BlockMaker& maker) { return maker.besideUnreadable(span); });
            }
        };
        for (const ByteSpan& run : maker_->log.unreadableIn(batches)) {
            addReadableUpTo(run.from);
            add(placeInFile(run.from), [run](const BlockMaker& maker) { return maker.unreadable(run); });
            pos = run.to;
        }
        addReadableUpTo(batches.to);
    }

    void addCorruptParts(const std::vector<CorruptPart>& parts, Offset expected, bool isTornTail)
    {
        const auto firstZeros = static_cast<std::size_t>(
            std::ranges::find(parts, CorruptPart::Kind::Zeros, &CorruptPart::kind) - parts.begin());
        for (std::size_t i = 0; i < parts.size() && !isFull(); ++i) {
            // One fold can follow the first part, and one the first zeros.
            const std::size_t foldEnd = i <= firstZeros ? firstZeros : parts.size();
            if ((i == 1 || i == firstZeros + 1) && addAsOneRow(std::span(parts).subspan(i, foldEnd - i))) {
                i = foldEnd - 1;
                continue;
            }

            const CorruptPart& part = parts[i];
            const BytePlace place = placeInFile(part.bytes.from);
            const bool followsHeader = i > 0 && parts[i - 1].kind == CorruptPart::Kind::Header;
            if (part.kind == CorruptPart::Kind::Zeros || part.kind == CorruptPart::Kind::Invalid) {
                enterBatch({}); // they can have replaced the header of another batch
            }
            switch (part.kind) {
            case CorruptPart::Kind::Header:
            case CorruptPart::Kind::OldMessage:
                addCorruptHeader(part, expected, isTornTail ? BlockState::Incomplete : BlockState::Corrupt);
                break;
            case CorruptPart::Kind::Compressed:
                addCompressed(part.bytes, *part.batch, {});
                addReadableRecords(part, true);
                break;
            case CorruptPart::Kind::Records:
                addReadableRecords(part, followsHeader);
                break;
            case CorruptPart::Kind::BrokenRecord:
                add(place, [part](const BlockMaker& maker) { return maker.brokenRecord(part); });
                break;
            case CorruptPart::Kind::RecordEnd:
                add(place,
                    [part, next = parts.at(i + 1)](const BlockMaker& maker) { return maker.recordEnd(part, next); });
                break;
            case CorruptPart::Kind::Zeros:
                add(place, [part](const BlockMaker& maker) { return maker.zeros(part); });
                break;
            case CorruptPart::Kind::Invalid:
                add(place, [span = part.bytes](const BlockMaker& maker) { return maker.invalid(span); });
                break;
            }
        }
    }

private:
    BytePlace placeInFile(std::uint64_t pos) const { return {maker_->segment, pos}; }
    bool isFull() const { return outline_.after.size() > request_.rowsAfter || context_.stopRequested(); }

    template <class Make>
    void add(const BytePlace& place, Make make)
    {
        auto& makers = place < request_.anchor ? outline_.before : outline_.after;
        makers.emplace_back([maker = maker_, batch = batch_, make = std::move(make)] {
            ByteBlock block = make(*maker);
            block.batch = *batch;
            // One flipped bit of a compressed stream can change any of the bytes that come out of it.
            const bool hasOnlyFlip = maker->flip && (maker->flip->isInCrc || !block.isDecompressed());
            block.batch.isOtherwiseIntact = batch->state == BlockState::CrcValid || hasOnlyFlip;
            return block;
        });
        if (outline_.before.size() > request_.rowsBefore) {
            outline_.before.pop_front();
        }
    }

    /// The blocks that are added from now on belong to it.
    void enterBatch(BatchOfBlock batch) { batch_ = std::make_shared<const BatchOfBlock>(std::move(batch)); }

    void addHeader(ByteSpan span, const std::optional<BatchRow>& batch, BlockState state)
    {
        add(placeInFile(span.from), [=](const BlockMaker& maker) { return maker.header(span, batch, state); });
    }

    void addCorruptHeader(const CorruptPart& part, Offset expected, BlockState state)
    {
        // Where an old message begins is known only at the start of the range.
        std::optional<BatchRow> batch;
        if (part.batch && (!part.batch->isLegacy() || part.bytes.from == maker_->unit)) {
            batch = namedByFirstOffset({.header = *part.batch, .crcValid = false}, expected);
        }
        enterBatch({.title = batch ? batchTitleText(batch->header.baseOffset) : Text(),
                    .state = state,
                    .failsCrc = maker_->flip.has_value()});
        addHeader(part.bytes, batch, state);
    }

    /// Returns false if these parts keep their own rows.
    bool addAsOneRow(std::span<const CorruptPart> parts)
    {
        if (request_.folding.faults != FaultDetail::Edges || parts.size() < 2 ||
            maker_->isRunOpen(placeInFile(parts.front().bytes.from))) {
            return false;
        }
        const ByteSpan span{parts.front().bytes.from, parts.back().bytes.to};
        std::int64_t readable = 0;
        for (const CorruptPart& part : parts) {
            readable += part.run.count;
        }
        add(placeInFile(span.from), [=](const BlockMaker& maker) { return maker.foldedParts(span, readable); });
        return true;
    }

    void addCompressed(ByteSpan span, const BatchHeader& header, const Text& note)
    {
        if (span.from < span.to) {
            add(placeInFile(static_cast<std::uint64_t>(header.pos.value)),
                [=](const BlockMaker& maker) { return maker.compressed(span, header, note); });
        }
    }

    static Text decompressionNote(const RecordStream& stream)
    {
        const TextArg size = arg::fileSize(stream.bytes().size());
        if (stream.state() == Decompressed::State::Whole) {
            return sentence(TR("Decompressed below: %1."), {size});
        }
        return sentence(stream.state() == Decompressed::State::OverLimit
                            ? TR("Only the first %1 are decompressed here.")
                            : TR("Decompression fails after %1."),
                        {size});
    }

    std::optional<std::int64_t> flippedRecordOf(const RecordStream& stream) const
    {
        const std::optional<FlippedBit>& flip = maker_->flip;
        const bool isInRecords = flip && !stream.isCompressed() && flip->pos >= stream.filePos();
        const auto number = isInRecords ? stream.recordAt(flip->pos - stream.filePos()) : std::nullopt;
        return number ? std::optional(static_cast<std::int64_t>(*number)) : std::nullopt;
    }

    void addReadableRecords(const CorruptPart& part, bool followsHeader)
    {
        if (part.run.count == 0) {
            return;
        }
        RecordSource source{.bytes = maker_->log.bytes(),
                            .batch = {.header = part.batch.value_or(BatchHeader()), .crcValid = false},
                            .hasHeader = part.batch.has_value(),
                            .hasOffsets = part.baseOffset.has_value(),
                            .state = BlockState::Unverified};
        source.batch.header.baseOffset = part.baseOffset.value_or(Offset{0});
        if (source.isDecompressed()) {
            const auto buffer = std::make_shared<std::vector<std::byte>>();
            decompressCutStream(part.batch->codec(),
                                maker_->log.bytes(part.bytes.from, part.intactEnd - part.bytes.from),
                                kDefaultMaxDecompressed, *buffer);
            source.owner = buffer;
            source.bytes = *buffer;
        }
        if (part.run.to > source.bytes.size()) { // the file has changed since they were found
            return;
        }

        const auto shared = std::make_shared<const RecordSource>(std::move(source));
        beginRun({.count = part.run.count, .shownFirst = followsHeader ? 2 : 1});
        RecordRunReader().forEach({shared->bytes, shared->bytes.size()}, part.run, shared->batch.header,
                                  [&](const Record& record) {
                                      return addRecord(shared, {record.pos, record.length, record.offset});
                                  });
    }

    void beginRun(const RunFolding& folding)
    {
        folding_ = folding;
        index_ = 0;
        if (const FaultDetail detail = request_.folding.faults; maker_->isInFault && detail != FaultDetail::Fields) {
            folding_.shownFirst = detail == FaultDetail::Blocks ? 1 : 0;
            folding_.shownLast = 0;
        }
    }

    /// Takes the next record of the run. Returns whether more are wanted.
    bool addRecord(const std::shared_ptr<const RecordSource>& source, const LocatedRecord& record)
    {
        const std::int64_t index = index_++;
        const bool isInFold = folding_.folds(index);
        if (isInFold && index == folding_.shownFirst) {
            firstInFold_ = record;
            isFoldOpen_ = maker_->isRunOpen(maker_->placeOf(*source, record.pos));
        }

        // An open fold has its row before its first record. A closed one needs its last record to know its size.
        const bool hasFoldRow = isInFold && (isFoldOpen_ ? index == folding_.shownFirst : !folding_.folds(index + 1));
        if (hasFoldRow) {
            add(maker_->placeOf(*source, firstInFold_.pos),
                [source, first = firstInFold_, record, folding = folding_](const BlockMaker& maker) {
                    return maker.run(*source, first, record, folding.folded(), folding.shownFirst > 0);
                });
        }
        if (!isInFold || isFoldOpen_) {
            add(maker_->placeOf(*source, record.pos),
                [source, record](const BlockMaker& maker) { return maker.record(*source, record); });
        }
        return !isFull();
    }

    std::shared_ptr<const BlockMaker> maker_;
    const ByteRowsRequest& request_;
    const RunContext& context_;
    UnitOutline outline_;
    std::shared_ptr<const BatchOfBlock> batch_ = std::make_shared<const BatchOfBlock>();

    // Of the run whose records are being added.
    RunFolding folding_;
    std::int64_t index_ = 0;
    LocatedRecord firstInFold_;
    bool isFoldOpen_ = false;
};

/// The zeros of a preallocated active segment are no fault.
bool precedesFault(const LogUnit& unit, Bytes log)
{
    const std::uint64_t end = unit.batch.header.end();
    const Frame next = frameAt(log, end);
    const bool isPreallocated = unit.segment->isActive() && next.state == Frame::State::BadSize && next.sizeField == 0;
    return next.state != Frame::State::End && !isPreallocated && !validBatchAt(log, end);
}

bool isPreallocatedTail(const LogUnit& unit)
{
    return unit.damage && unit.damage->kind == DamageKind::ZeroTail && unit.damage->zeroBytes == unit.damage->bytes &&
           unit.segment->isActive();
}

Offset offsetAfterPreviousBatch(const LogUnit& unit, const FileContent& log, const RunContext& context)
{
    if (unit.place.pos == 0) {
        return unit.segment->base;
    }
    const std::optional<BatchHeader> previous = BatchLocator(log, context).containing(unit.batch.header.pos.value - 1);
    return previous ? previous->nextOffset() : unit.batch.header.baseOffset;
}

/// The first offset after a corrupt unit.
std::optional<Offset> offsetAfter(const LogUnit& unit)
{
    if (!unit.damage) {
        // The header may be what is corrupt, so its last offset must agree with its count.
        const BatchHeader& header = unit.batch.header;
        const bool isConsistent = !header.isLegacy() && header.count == std::int64_t{header.lastOffsetDelta} + 1;
        return isConsistent ? std::optional(header.nextOffset()) : std::nullopt;
    }
    if (!unit.damage->atEnd) {
        return unit.damage->nextGood;
    }
    return unit.segment->nextBase;
}

/// `next`: the first offset after the range, if it is known.
Text readableHeadline(const CorruptParts& counts, const CorruptRange& range, std::optional<Offset> next)
{
    const std::int64_t readable = counts.readable;
    if (next && counts.offsetsCountRecords && *next - range.firstOffset > readable) {
        return {{TR_N("%n of %1 records are readable, but no checksum covers them."),
                 "%n of %1 records is readable, but no checksum covers it."},
                {arg::count(*next - range.firstOffset)},
                readable};
    }
    return {{TR_N("%n records are readable, but no checksum covers them."),
             "%n record is readable, but no checksum covers it."},
            {},
            readable};
}

/// Whether only a CRC shows that something is wrong. A cut, zeros, text and an impossible length show where.
bool isPlaceUnknown(const BlockMaker& maker, const CorruptRange& range, const CorruptParts& parts)
{
    return frameAt(maker.log.bytes(), range.bytes.from).state == Frame::State::Whole &&
           std::ranges::count(parts.parts, CorruptPart::Kind::Zeros, &CorruptPart::kind) == 0 &&
           maker.wrongBytesIn(range.bytes).empty();
}

/// The most precise thing that is known about a fault.
Text faultNote(const BlockMaker& maker, const LogUnit& unit, const CorruptRange& range, const CorruptParts& parts)
{
    if (maker.flip) {
        return maker.flip->isInCrc ? sentence(TR("One bit of the stored CRC is flipped."))
                                   : sentence(TR("One bit is flipped at position %1."),
                                              {arg::byte(static_cast<std::int64_t>(maker.flip->pos))});
    }
    if (Text wrongField = maker.wrongFieldOf(unit.batch.header); !wrongField.empty()) {
        return wrongField;
    }
    if (isPlaceUnknown(maker, range, parts)) {
        return sentence(TR("Which bytes are wrong is unknown."));
    }
    const std::optional<Offset> next = offsetAfter(unit);
    return next > range.firstOffset ? offsetRangeText(range.firstOffset, *next + -1) : Text();
}

void addCorruptHeading(OutlineBuilder& builder, const LogUnit& unit, const CorruptRange& range,
                       const CorruptParts& counts)
{
    // The walk takes any bytes at the end of a file for an incomplete batch, also a line of text.
    const bool isNoBatch = counts.parts.size() == 1 && counts.parts.front().kind == CorruptPart::Kind::Invalid &&
                           range.bytes.to - range.bytes.from > at(kBatchV2, "magic");
    Text headline = unit.problem;
    if (counts.readable > 0) {
        headline = readableHeadline(counts, range, offsetAfter(unit));
    } else if (isNoBatch) {
        headline = sentence(TR("These %1 bytes are not a batch."),
                            {arg::count(static_cast<std::int64_t>(range.bytes.to - range.bytes.from))});
    }
    builder.addHeading(headline, faultNote(builder.maker(), unit, range, counts), counts.withOffset);
}

} // namespace

LogUnit unitOf(const ListEntry& entry)
{
    return {.segment = entry.segment,
            .place = entry.place,
            .batch = entry.batch,
            .damage = entry.damage != nullptr ? std::optional(*entry.damage) : std::nullopt,
            .problem = entry.problem,
            .isReadable = entry.kind != ListEntry::Kind::Unreadable};
}

UnitBlocks::UnitBlocks(const ListedPartition& partition, const ByteRowsRequest& request, CorruptPartsCache& cache,
                       const RunContext& context)
    : partition_(partition)
    , request_(request)
    , cache_(cache)
    , context_(context)
    , filter_(partition.adapted(request.filter))
{
}

UnitOutline UnitBlocks::outline(const LogUnit& unit)
{
    if (unit.isReadable && std::exchange(segment_, unit.segment) != unit.segment) {
        log_ = openFileOrEmpty(partition_.dir, unit.segment->log.name);
    }
    const BatchHeader& header = unit.batch.header; // of a corrupt range, only the position and the size
    BlockMaker maker{request_, partition_.decoder, filter_, log_, unit.place.segment, unit.place.pos};
    if (!unit.isReadable || header.end() > log_.size()) {
        OutlineBuilder builder(maker, context_);
        builder.addHeading(unit.isReadable ? sentence(TR("The file changed while it was read.")) : unit.problem);
        return builder.take();
    }

    const bool isCorrupt = !unit.batch.crcValid;
    const Text wrongField = maker.wrongFieldOf(header);
    maker.isInFault = (isCorrupt && !isPreallocatedTail(unit)) || !wrongField.empty();
    maker.isInReadError = unit.damage && unit.damage->kind == DamageKind::Unreadable;
    maker.flip = isCorrupt && !unit.damage ? flippedBitOf(log_, header) : std::nullopt;
    OutlineBuilder builder(maker, context_);

    // The record list decides in the same way, so both show the same records.
    const UnverifiedRecords unverified(partition_.dir, *unit.segment, log_, context_);
    const CorruptRange range =
        unit.damage ? unverified.corruptRangeOf(*unit.damage) : unverified.corruptRangeOf(header);
    const bool hidesFirstOffset = isCorrupt && !unit.damage && header.isLegacy();
    const Offset expected = hidesFirstOffset ? offsetAfterPreviousBatch(unit, log_, context_) : range.firstOffset;
    BatchDecoder decoder(kMostShownDecompressed);
    const auto hasZeros = [&] { return !provenZerosOf(log_, header, 1, context_).empty(); };
    if (maker.isInReadError) {
        const std::optional<Offset> next = offsetAfter(unit);
        builder.addHeading(unit.problem, next > expected ? offsetRangeText(expected, *next + -1) : Text());
        builder.addBatchesWithReadError(range.bytes);
    } else if (unit.damage || (isCorrupt && (unverified.hasLostBytes(header, decoder) || hasZeros()))) {
        const auto parts = cache_.partsOf(unit.place.segment, log_, range, offsetAfter(unit), context_);
        if (maker.isInFault) {
            addCorruptHeading(builder, unit, range, *parts);
        }
        builder.addCorruptParts(parts->parts, expected, unit.damage && unit.damage->kind == DamageKind::TornTail);
    } else if (const auto stream = RecordStream::read(log_, header, kMostShownDecompressed, context_)) {
        const auto records = static_cast<std::int64_t>(stream.value()->records());
        if (isCorrupt) {
            addCorruptHeading(builder, unit, range, {.readable = records, .withOffset = records});
        } else if (maker.isInFault) {
            builder.addHeading(wrongField);
        }
        // A fold must not hide a match.
        const bool isNearFault = filter_.empty() && (isCorrupt || precedesFault(unit, log_.bytes()));
        builder.addWholeBatch(unit.batch, stream.value(), expected, isNearFault);
    }
    return builder.take();
}

} // namespace core
