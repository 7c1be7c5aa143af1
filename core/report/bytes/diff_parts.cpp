#include "core/report/bytes/diff_parts.h"

#include <algorithm>

#include "core/records/compare/diff_reader.h"

namespace core {

namespace {

std::optional<ByteSpan> spanUnlessEmpty(std::uint64_t from, std::uint64_t to)
{
    return from < to ? std::optional(ByteSpan{from, to}) : std::nullopt;
}

bool isEqualOrBothNull(const std::optional<Bytes>& a, const std::optional<Bytes>& b)
{
    return a && b ? isEqualBytes(*a, *b) : a.has_value() == b.has_value();
}

/// Compaction changes the deltas of the records that it keeps.
bool isSameRecordContent(const Record& a, const Record& b)
{
    const auto isSameHeader = [](const RecordHeader& one, const RecordHeader& other) {
        return isEqualBytes(one.key, other.key) && isEqualOrBothNull(one.value, other.value);
    };
    return a.timestamp == b.timestamp && isEqualOrBothNull(a.key, b.key) && isEqualOrBothNull(a.value, b.value) &&
           std::ranges::equal(a.headers, b.headers, isSameHeader);
}

std::uint64_t bytesBeforePayload(const FileContent& log, const BatchHeader& header)
{
    const Bytes payload = payloadOf(log.bytes(), header);
    return payload.empty() ? header.size
                           : static_cast<std::uint64_t>(payload.data() - log.bytes().data() - header.pos.value);
}

} // namespace

PairParts::PairParts(const DiffInput& input, const DiffPair& pair)
    : pair_(pair)
    , holdsBatches_(input.holdsBatches())
{
    const std::size_t leading = pair.leadingSide();
    for (const std::size_t side : {leading, oppositeOf(leading)}) {
        const std::optional<DiffUnit>& unit = pair.units[side];
        if (!unit) {
            continue;
        }
        const Result<FileContent> content = input.sides[side].files[unit->file].open();
        if (!content || content.value().size() < unit->span.to) {
            isReadable_ = false;
            return;
        }

        Side& own = sides_[side];
        const std::size_t model = isByPosition() ? leading : side;
        own.file = content.value();
        own.header = pair.units[model]->batch;
        if (own.header) {
            own.headerEnd = std::min(unit->span.from + bytesBeforePayload(file(model), *own.header), unit->span.to);
            own.header->pos = {static_cast<std::int64_t>(unit->span.from)};
            own.header->size = unit->span.size();
        }
    }
}

bool PairParts::hasEqualBytes(const DiffPart& part) const
{
    const auto bytesOf = [&](std::size_t side) {
        const Bytes origin = part.isInStream ? streamOrigin(side) : file(side).bytes();
        return origin.subspan(part.spans[side]->from, part.spans[side]->size());
    };
    return part.hasBoth() && isEqualBytes(bytesOf(kLeftSide), bytesOf(kRightSide));
}

void PairParts::add(const Sink& sink, DiffPart part)
{
    if (part.spans[kLeftSide] || part.spans[kRightSide]) {
        part.number = ++parts_;
        part.isEqual = part.isEqual || hasEqualBytes(part);
        sink(part);
    }
}

std::optional<DiffPart> PairParts::headerPart() const
{
    DiffPart part{.kind = DiffPart::Kind::Header, .number = 1};
    for (const std::size_t side : kBothSides) {
        if (header(side)) {
            part.spans[side] = spanUnlessEmpty(pair_.units[side]->span.from, sides_[side].headerEnd);
        }
    }
    part.isEqual = hasEqualBytes(part);
    return part.spans[kLeftSide] || part.spans[kRightSide] ? std::optional(part) : std::nullopt;
}

void PairParts::openRecords(std::size_t side)
{
    Side& own = sides_[side];
    if (isCompressed(side)) {
        own.decoder.decode(own.file.bytes(), *own.header, [](const Record&) { return false; });
        own.origin = own.decoder.stream();
        own.records = {0, own.origin.size()};
    } else if (own.header) {
        own.origin = own.file.bytes();
        own.records = {own.headerEnd, own.header->end()};
    }
}

RecordReader PairParts::readerOf(std::size_t side) const
{
    const Side& own = sides_[side];
    return own.header ? RecordReader(own.origin.subspan(own.records.from, own.records.size()), *own.header)
                      : RecordReader();
}

void PairParts::forEach(const Sink& sink, const RunContext& context)
{
    const std::size_t leading = pair_.leadingSide();
    if (!header(leading)) {
        DiffPart whole{.kind = holdsBatches_ ? DiffPart::Kind::Opaque : DiffPart::Kind::Entry};
        for (const std::size_t side : kBothSides) {
            whole.spans[side] = pair_.units[side] ? std::optional(pair_.units[side]->span) : std::nullopt;
        }
        add(sink, whole);
        return;
    }

    add(sink, headerPart().value_or(DiffPart()));
    openRecords(kLeftSide);
    openRecords(kRightSide);
    if (!isByPosition()) {
        addRecordsByOffset(sink, context);
        return;
    }

    if (isCompressed(leading)) {
        DiffPart stored{.kind = DiffPart::Kind::Compressed};
        for (const std::size_t side : kBothSides) {
            stored.spans[side] = spanUnlessEmpty(sides_[side].headerEnd, header(side)->end());
        }
        if (!hasEqualBytes(stored)) {
            add(sink, stored);
        }
    }
    addRecordsByPosition(sink, context);
}

void PairParts::addRecordsByPosition(const Sink& sink, const RunContext& context)
{
    std::uint64_t decoded = 0;
    RecordReader reader = readerOf(pair_.leadingSide());
    for (const Record* record = reader.next(); record != nullptr && !context.stopRequested(); record = reader.next()) {
        DiffPart part{.kind = DiffPart::Kind::Record, .offset = record->offset, .isInStream = true};
        decoded = record->pos + record->length;
        for (const std::size_t side : kBothSides) {
            const ByteSpan all = sides_[side].records;
            part.spans[side] = spanUnlessEmpty(all.from + record->pos, std::min(all.from + decoded, all.to));
        }
        add(sink, part);
    }
    addUndecodable(sink, {decoded, decoded});
}

void PairParts::addRecordsByOffset(const Sink& sink, const RunContext& context)
{
    std::array<RecordReader, 2> readers = {readerOf(kLeftSide), readerOf(kRightSide)};
    std::array<const Record*, 2> records = {readers[kLeftSide].next(), readers[kRightSide].next()};
    std::array<std::uint64_t, 2> decoded = {};
    const auto offsetOf = [](const Record* record) { return record != nullptr ? record->offset : Offset{INT64_MAX}; };

    while ((records[kLeftSide] != nullptr || records[kRightSide] != nullptr) && !context.stopRequested()) {
        const Record* const left = records[kLeftSide];
        const Record* const right = records[kRightSide];
        DiffPart part{
            .kind = DiffPart::Kind::Record, .offset = std::min(offsetOf(left), offsetOf(right)), .isInStream = true};
        part.isEqual =
            left != nullptr && right != nullptr && left->offset == right->offset && isSameRecordContent(*left, *right);
        for (const std::size_t side : kBothSides) {
            if (const Record* const record = records[side]; record != nullptr && record->offset == part.offset) {
                const std::uint64_t start = sides_[side].records.from;
                decoded[side] = record->pos + record->length;
                part.spans[side] = ByteSpan{start + record->pos, start + decoded[side]};
                records[side] = readers[side].next();
            }
        }
        add(sink, part);
    }
    addUndecodable(sink, decoded);
}

void PairParts::addUndecodable(const Sink& sink, const std::array<std::uint64_t, 2>& decodedBytes)
{
    DiffPart rest{.isInStream = true};
    for (const std::size_t side : kBothSides) {
        rest.spans[side] = spanUnlessEmpty(sides_[side].records.from + decodedBytes[side], sides_[side].records.to);
    }
    add(sink, rest);
}

} // namespace core
