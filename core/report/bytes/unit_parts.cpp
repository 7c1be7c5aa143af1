// Near a fault, the records in the middle of a run are folded into one row, so that the fault and the batch headers
// around it fit on one screen. Where even that is too high, FaultDetail::Edges folds whole parts.

#include "core/report/bytes/unit_parts.h"

#include <algorithm>

#include "core/format/codec/cut_stream.h"
#include "core/format/inner_message.h"

namespace core {

namespace {

// How many records keep their rows at the start of a folded run.
constexpr std::int64_t kShownAfterFaultBegins = 2;
constexpr std::int64_t kShownAfterHole = 1;
constexpr std::int64_t kShownBeforeFault = 0;

/// Collects the parts of a unit in order, and keeps those near the anchor.
class PartList {
public:
    PartList(const ShownUnit& shownUnit, const RunContext& context)
        : unit(shownUnit)
        , context_(context)
    {
    }

    void add(const BytePlace& place, UnitPart::What what)
    {
        auto& side = place < unit.request.anchor ? parts.before : parts.after;
        side.push_back({place, std::move(what), batch});
        if (parts.before.size() > unit.request.rowsBefore) {
            parts.before.pop_front();
        }
    }
    void addInFile(std::uint64_t pos, UnitPart::What what) { add(unit.placeInFile(pos), std::move(what)); }
    bool isFull() const { return parts.after.size() > unit.request.rowsAfter || context_.stopRequested(); }

    const ShownUnit& unit;
    BatchOfBlock batch; // that the next parts belong to
    PartsNearAnchor parts;

private:
    const RunContext& context_;
};

// Runs of records

/// Gives the records of a run in order, until the sink returns false.
using RecordWalk = std::function<void(const std::function<bool(const LocatedRecord&)>&)>;

/// The records from number `from` up to `to` of a run share one row. The default folds none.
struct RunFold {
    std::int64_t from = 0;
    std::int64_t to = 0;
};

RunFold foldOfRun(const ShownUnit& unit, std::int64_t count, std::int64_t shownFirst)
{
    const FaultDetail detail = unit.fault != nullptr ? unit.request.folding.faults : FaultDetail::Fields;
    RunFold fold{shownFirst, count - 1};
    if (detail != FaultDetail::Fields) {
        fold = {detail == FaultDetail::Blocks ? 1 : 0, count};
    }
    return fold.to - fold.from > 1 ? fold : RunFold();
}

void addRun(PartList& list, const std::shared_ptr<const RecordSource>& source, RunFold fold, const RecordWalk& walk)
{
    part::FoldedRecords folded{.source = source, .count = fold.to - fold.from, .followsRecords = fold.from > 0};
    bool isFoldOpen = false;
    std::int64_t index = 0;
    walk([&](const LocatedRecord& record) {
        const BytePlace place = list.unit.placeOf(*source, record.pos);
        const bool isInFold = index >= fold.from && index < fold.to;
        if (isInFold && index == fold.from) {
            folded.first = record;
            isFoldOpen = list.unit.isOpen({place, BlockKind::Run}, /*byDefault=*/false);
        }

        // An open fold has its row before its first record. A closed one needs its last record to know its size.
        if (isInFold && index == (isFoldOpen ? fold.from : fold.to - 1)) {
            folded.last = record;
            list.add(list.unit.placeOf(*source, folded.first.pos), folded);
        }
        if (!isInFold || isFoldOpen) {
            list.add(place, part::OneRecord{source, record});
        }
        ++index;
        return !list.isFull();
    });
}

// Whole batches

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

Text decompressionNote(const RecordStream& stream)
{
    const TextArg size = arg::fileSize(stream.bytes().size());
    if (stream.state() == Decompressed::State::Whole) {
        return sentence(TR("Decompressed below: %1."), {size});
    }
    return sentence(stream.state() == Decompressed::State::OverLimit ? TR("Only the first %1 are decompressed here.")
                                                                     : TR("Decompression fails after %1."),
                    {size});
}

/// It has the place of its batch, because the decompressed records are ordered behind that.
void addCompressed(PartList& list, ByteSpan bytes, const BatchHeader& batch, Text note)
{
    if (bytes.from < bytes.to) {
        list.addInFile(static_cast<std::uint64_t>(batch.pos.value), part::Compressed{bytes, batch, std::move(note)});
    }
}

/// The number of the record that has a flipped bit or the start of a copy, or else the count of records.
std::uint64_t firstWrongRecordOf(const ShownUnit& unit, const RecordStream& stream)
{
    std::optional<std::uint64_t> pos = unit.flip ? std::optional(unit.flip->pos) : std::nullopt;
    for (const WrongBytes& copy : unit.request.copiesIn(unit.segment)) {
        if (!pos && copy.bytes.from >= stream.filePos() && copy.bytes.from < stream.header().end()) {
            pos = copy.bytes.from;
        }
    }
    const bool isInRecords = pos >= stream.filePos() && !stream.isCompressed();
    return (isInRecords ? stream.recordAt(*pos - stream.filePos()) : std::nullopt).value_or(stream.records());
}

/// The records with the numbers from `first` up to `end`.
RecordWalk walkOfStream(const RecordStream& stream, std::uint64_t first, std::uint64_t end)
{
    return [&stream, first, end](const auto& sink) {
        stream.forEach(first, [&](std::uint64_t number, const Record& record) {
            return number < end && sink(LocatedRecord{stream.fieldsPos() + record.pos, record.length, record.offset,
                                                      static_cast<std::int64_t>(number)});
        });
    };
}

void addUndecodableRest(PartList& list, const std::shared_ptr<const RecordSource>& source, const RecordStream& stream)
{
    ByteSpan rest{stream.fieldsPos(), stream.fieldsPos() + stream.bytes().size()};
    if (stream.records() > 0) {
        walkOfStream(stream, stream.records() - 1, stream.records())([&rest](const LocatedRecord& last) {
            rest.from = last.pos + last.length;
            return false;
        });
    }
    if (rest.from < rest.to) {
        const Text why = stream.fault() == RecordFault::None ? Text() : faultText(stream.fault());
        list.add(list.unit.placeOf(*source, rest.from), part::Undecodable{source, rest, why});
    }
}

// Corrupt ranges

void addCorruptHeader(PartList& list, const CorruptPart& header, Offset expected, BlockState state)
{
    // Where an old message begins is known only at the start of the range.
    std::optional<BatchRow> batch;
    if (header.batch && (!header.batch->isLegacy() || header.bytes.from == list.unit.pos)) {
        batch = namedByFirstOffset({.header = *header.batch, .crcValid = false}, expected);
    }
    list.batch = {.title = batch ? batchTitleText(batch->header.baseOffset) : Text(),
                  .state = state,
                  .failsCrc = list.unit.flip.has_value()};
    list.addInFile(header.bytes.from, part::Header{header.bytes, batch, state});
}

RecordSource sourceOfReadable(const FileContent& log, const CorruptPart& records)
{
    RecordSource source{.bytes = log.bytes(),
                        .batch = {.header = records.batch.value_or(BatchHeader()), .crcValid = false},
                        .hasHeader = records.batch.has_value(),
                        .hasOffsets = records.baseOffset.has_value(),
                        .state = BlockState::Unverified};
    source.batch.header.baseOffset = records.baseOffset.value_or(Offset{0});
    if (source.isDecompressed()) {
        const auto buffer = std::make_shared<std::vector<std::byte>>();
        decompressCutStream(records.batch->codec(),
                            log.bytes(records.bytes.from, records.intactEnd - records.bytes.from),
                            kDefaultMaxDecompressed, *buffer);
        source.owner = buffer;
        source.bytes = *buffer;
    }
    return source;
}

void addReadableRecords(PartList& list, const CorruptPart& records, bool followsHeader)
{
    if (records.run.count == 0) {
        return;
    }
    const auto source = std::make_shared<const RecordSource>(sourceOfReadable(list.unit.log, records));
    if (records.run.to > source->bytes.size()) { // the file has changed since they were found
        return;
    }

    addRun(list, source,
           foldOfRun(list.unit, records.run.count, followsHeader ? kShownAfterFaultBegins : kShownAfterHole),
           [&](const auto& sink) {
               RecordRunReader().forEach({source->bytes, source->bytes.size()}, records.run, source->batch.header,
                                         [&sink](const Record& record) {
                                             return sink(LocatedRecord{record.pos, record.length, record.offset});
                                         });
           });
}

void addCorruptPart(PartList& list, std::span<const CorruptPart> parts, std::size_t number, Offset expected,
                    BlockState headerState)
{
    using Kind = CorruptPart::Kind;
    const CorruptPart& corrupt = parts[number];
    const std::uint64_t pos = corrupt.bytes.from;
    switch (corrupt.kind) {
    case Kind::Header:
    case Kind::OldMessage:
        addCorruptHeader(list, corrupt, expected, headerState);
        break;
    case Kind::Compressed:
        addCompressed(list, corrupt.bytes, *corrupt.batch, {});
        addReadableRecords(list, corrupt, /*followsHeader=*/true);
        break;
    case Kind::Records:
        addReadableRecords(list, corrupt, number > 0 && parts[number - 1].kind == Kind::Header);
        break;
    case Kind::BrokenRecord:
        list.addInFile(pos, part::BrokenRecord{corrupt});
        break;
    case Kind::RecordEnd: // records always follow it
        list.addInFile(pos, part::RecordEnd{corrupt, parts[number + 1].batch ? 0 : parts[number + 1].run.count});
        break;
    case Kind::Overwritten:
        list.batch = {}; // it can have replaced the header of another batch
        list.addInFile(pos, part::Overwritten{corrupt});
        break;
    case Kind::Invalid:
        list.batch = {};
        list.addInFile(pos, part::Invalid{corrupt});
        break;
    }
}

/// Returns false if these parts keep their own rows.
bool addAsOneRow(PartList& list, std::span<const CorruptPart> parts)
{
    if (list.unit.request.folding.faults != FaultDetail::Edges || parts.size() < 2) {
        return false;
    }
    part::FoldedParts folded{.bytes = {parts.front().bytes.from, parts.back().bytes.to}};
    if (list.unit.isOpen({list.unit.placeInFile(folded.bytes.from), BlockKind::Run}, /*byDefault=*/false)) {
        return false;
    }

    for (const CorruptPart& each : parts) {
        folded.readable += each.run.count;
    }
    list.addInFile(folded.bytes.from, folded);
    return true;
}

} // namespace

BytePlace ShownUnit::placeOf(const RecordSource& source, std::uint64_t position) const
{
    const auto batch = static_cast<std::uint64_t>(source.batch.header.pos.value);
    return source.isDecompressed() ? BytePlace{segment, batch, position} : placeInFile(position);
}

bool ShownUnit::isOpen(const BlockId& block, bool byDefault) const
{
    const ByteFolding& folding = request.folding;
    const auto chosen = folding.isOpen.find(block);
    return chosen != folding.isOpen.end() ? chosen->second : byDefault || folding.openUnits.contains(placeInFile(pos));
}

PartsNearAnchor partsOfWholeBatch(const ShownUnit& unit, const BatchRow& batch,
                                  const std::shared_ptr<const RecordStream>& stream, Offset expected, bool foldsRecords,
                                  const RunContext& context)
{
    PartList list(unit, context);
    const BlockState state = batch.crcValid ? BlockState::CrcValid : BlockState::Corrupt;
    const BatchRow named = namedByFirstOffset(batch, batch.crcValid ? firstOffsetIn(*stream) : expected);

    // An old message that is not compressed is a batch and its record at once.
    const bool standsAlone = batch.header.isLegacy() && !stream->isCompressed();
    list.batch = {.title = standsAlone ? Text() : batchTitleText(named.header.baseOffset),
                  .state = state,
                  .failsCrc = !batch.crcValid};
    if (!standsAlone) {
        list.addInFile(unit.pos, part::Header{{unit.pos, stream->filePos()}, named, state});
    }
    if (stream->isCompressed()) {
        addCompressed(list, {stream->filePos(), batch.header.end()}, named.header, decompressionNote(*stream));
    }

    const BlockState recordState = batch.crcValid ? BlockState::None : BlockState::Unverified;
    const auto source = std::make_shared<const RecordSource>(
        RecordSource{.owner = stream,
                     .bytes = stream->isCompressed() ? stream->bytes() : unit.log.bytes(),
                     .batch = batch,
                     .state = standsAlone ? state : recordState});
    const auto addRecords = [&](std::uint64_t first, std::uint64_t end, std::int64_t shownFirst) {
        if (first < end && !list.isFull()) {
            const RunFold fold = foldOfRun(unit, static_cast<std::int64_t>(end - first), shownFirst);
            addRun(list, source, foldsRecords ? fold : RunFold(), walkOfStream(*stream, first, end));
        }
    };

    // A record with wrong bytes begins a second run, so that no fold hides it.
    const std::uint64_t wrongRecord = firstWrongRecordOf(unit, *stream);
    addRecords(0, wrongRecord, batch.crcValid ? kShownBeforeFault : kShownAfterFaultBegins);
    addRecords(wrongRecord, stream->records(), kShownAfterFaultBegins);
    if (!list.isFull()) {
        addUndecodableRest(list, source, *stream);
    }
    return std::move(list.parts);
}

PartsNearAnchor partsOfCorruptRange(const ShownUnit& unit, std::span<const CorruptPart> parts, Offset expected,
                                    BlockState headerState, const RunContext& context)
{
    PartList list(unit, context);
    const auto addParts = [&](std::size_t from, std::size_t to) {
        if (from < to && !addAsOneRow(list, parts.subspan(from, to - from))) {
            for (std::size_t number = from; number < to && !list.isFull(); ++number) {
                addCorruptPart(list, parts, number, expected, headerState);
            }
        }
    };

    // The first part and the first overwritten one always have their own rows.
    const auto found = std::ranges::find(parts, CorruptPart::Kind::Overwritten, &CorruptPart::kind);
    const auto overwritten = static_cast<std::size_t>(found - parts.begin());
    const std::size_t afterFirst = std::min<std::size_t>(1, overwritten);
    const std::size_t afterOverwritten = std::min(overwritten + 1, parts.size());
    addParts(0, afterFirst);
    addParts(afterFirst, overwritten);
    addParts(overwritten, afterOverwritten);
    addParts(afterOverwritten, parts.size());
    return std::move(list.parts);
}

PartsNearAnchor partsAroundReadErrors(const ShownUnit& unit, ByteSpan batches, const RunContext& context)
{
    PartList list(unit, context);
    std::uint64_t pos = batches.from;
    const auto addReadableUpTo = [&](std::uint64_t end) {
        if (pos < end) {
            list.addInFile(pos, part::BesideReadError{{pos, end}});
        }
    };
    for (const ByteSpan& unreadable : unit.log.unreadableIn(batches)) {
        addReadableUpTo(unreadable.from);
        list.addInFile(unreadable.from, part::ReadError{unreadable});
        pos = unreadable.to;
    }
    addReadableUpTo(batches.to);
    return std::move(list.parts);
}

PartsNearAnchor partsOfNotice(const ShownUnit& unit, Text sentence, const RunContext& context)
{
    PartList list(unit, context);
    list.addInFile(unit.pos, part::Notice{std::move(sentence)});
    return std::move(list.parts);
}

Text batchTitleText(Offset base)
{
    return sentence(TR("Batch %1"), {base});
}

} // namespace core
