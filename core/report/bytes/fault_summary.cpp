#include "core/report/bytes/fault_summary.h"

#include <algorithm>
#include <bit>

#include "core/storage/damage/valid_sample.h"

namespace core {

namespace {

using WrongKind = WrongBytes::Kind;

constexpr std::uint64_t kFewestSectorCells = 16;
constexpr std::uint64_t kMostSectorCells = 32;
/// Beside longer cells, the batches around the range are not verified just to colour them.
constexpr std::uint64_t kLongestVerifiedCell = std::uint64_t{1} << 20;

bool isWholeUnits(ByteSpan bytes, std::uint64_t unit)
{
    return bytes.from % unit == 0 && bytes.to % unit == 0;
}

std::int64_t unitsIn(ByteSpan bytes, std::uint64_t unit)
{
    return static_cast<std::int64_t>(bytes.size() / unit);
}

Text headlineOfOneRun(const WrongBytes& wrong, const FaultFacts& facts)
{
    const bool liesInBatch =
        facts.batch && wrong.bytes.from >= facts.range.bytes.from && wrong.bytes.to <= facts.range.bytes.to;
    const Text place = liesInBatch
                           ? sentence(TR("of batch %1"), {*facts.batch})
                           : sentence(TR("at position %1"), {arg::byte(static_cast<std::int64_t>(wrong.bytes.from))});
    const Text content =
        wrong.kind == WrongKind::Copy ? sentence(TR("a copy of %1"), {wrong.source.phrase()}) : wrong.contentPhrase();

    if (isWholeUnits(wrong.bytes, kDiskPageBytes)) {
        return {{TR_N("%n pages %1 hold %2."), "One page %1 holds %2."},
                {place, content},
                unitsIn(wrong.bytes, kDiskPageBytes)};
    }
    if (isWholeUnits(wrong.bytes, kDiskSectorBytes)) {
        return {{TR_N("%n sectors %1 hold %2."), "One sector %1 holds %2."},
                {place, content},
                unitsIn(wrong.bytes, kDiskSectorBytes)};
    }
    return {{TR_N("%n bytes %1 hold %2."), "One byte %1 holds %2."}, {place, content}, unitsIn(wrong.bytes, 1)};
}

Text headlineOfRuns(std::span<const WrongBytes> runs)
{
    std::int64_t bytes = 0;
    std::vector<WrongKind> kinds;
    Text contents;
    for (const WrongBytes& run : runs) {
        bytes += unitsIn(run.bytes, 1);
        if (std::ranges::count(kinds, run.kind) == 0) {
            kinds.push_back(run.kind);
            contents =
                contents.empty() ? run.contentPhrase() : sentence(TR("%1 and %2"), {contents, run.contentPhrase()});
        }
    }
    return sentence(TR("%1 bytes in %2 places hold %3."), {arg::count(bytes), arg::count(std::ssize(runs)), contents});
}

Text readableRecordsSentence(const FaultFacts& facts, const CorruptParts& parts)
{
    const std::int64_t offsets =
        facts.nextOffset > facts.range.firstOffset ? *facts.nextOffset - facts.range.firstOffset : 0;
    if (parts.offsetsCountRecords && offsets > parts.readable) {
        return {{TR_N("%n of %1 records are readable, but no checksum covers them."),
                 "%n of %1 records is readable, but no checksum covers it."},
                {arg::count(offsets)},
                parts.readable};
    }
    return {{TR_N("%n records are readable, but no checksum covers them."),
             "%n record is readable, but no checksum covers it."},
            {},
            parts.readable};
}

/// For a fault without overwritten bytes: the most precise thing that is known about it.
Text noteOfUnplacedFault(const FileContent& log, const FaultFacts& facts)
{
    if (!facts.wrongByte.empty()) {
        return facts.wrongByte;
    }

    // Only a CRC shows that something is wrong. A cut and an impossible length show where.
    if (frameAt(log.bytes(), facts.range.bytes.from).state == Frame::State::Whole && !facts.hasMarkedBytes) {
        return sentence(TR("Which bytes are wrong is unknown."));
    }
    const Offset first = facts.range.firstOffset;
    return facts.nextOffset > first ? offsetRangeText(first, *facts.nextOffset + -1) : Text();
}

/// Whole pages around the wrong bytes, in cells of a power of two.
SectorStrip emptyStripAround(ByteSpan corrupt, std::uint64_t fileBytes)
{
    const std::uint64_t sectors = corrupt.size() / kDiskSectorBytes + 1;
    SectorStrip strip{.cellBytes =
                          std::bit_ceil((sectors + kFewestSectorCells - 1) / kFewestSectorCells) * kDiskSectorBytes};
    const std::uint64_t step = std::max(strip.cellBytes, kDiskPageBytes);
    strip.from = corrupt.from / step * step;

    const auto cellsUpTo = [&strip](std::uint64_t end) {
        return (end - strip.from + strip.cellBytes - 1) / strip.cellBytes;
    };
    const std::uint64_t margin = strip.cellBytes > kLongestVerifiedCell ? 0 : 1;
    const std::uint64_t wanted = std::max(cellsUpTo(corrupt.to) + margin, margin * kFewestSectorCells);
    strip.cells.resize(std::min({wanted, cellsUpTo(fileBytes), kMostSectorCells}));
    return strip;
}

SectorState stateOfWrongSector(WrongKind kind)
{
    switch (kind) {
    case WrongKind::Zeros:
        return SectorState::Zeros;
    case WrongKind::RepeatedByte:
        return SectorState::RepeatedByte;
    case WrongKind::Text:
        return SectorState::Text;
    case WrongKind::Copy:
        return SectorState::Copy;
    case WrongKind::FlippedBit:
        break;
    }
    return SectorState::Unknown;
}

SectorState stateOfCell(const FileContent& log, ByteSpan cell, ByteSpan corrupt, const CorruptParts& parts)
{
    const auto wrong =
        std::ranges::find_if(parts.wrong, [cell](const WrongBytes& each) { return each.bytes.overlaps(cell); });
    if (wrong != parts.wrong.end()) {
        return stateOfWrongSector(wrong->kind);
    }
    if (!cell.overlaps(corrupt)) { // it can have another fault
        const bool isValid = liesInValidBatches(log, {cell.from, std::min(cell.to, log.size())});
        return isValid ? SectorState::CrcValid : SectorState::Unknown;
    }

    const auto hasNoRecordsThatFit = [cell](const CorruptPart& part) {
        using Kind = CorruptPart::Kind;
        const bool isOpaque =
            part.kind == Kind::Invalid || part.kind == Kind::Compressed || part.kind == Kind::OldMessage;
        return isOpaque && part.bytes.overlaps(cell);
    };
    return std::ranges::any_of(parts.parts, hasNoRecordsThatFit) ? SectorState::Unknown : SectorState::Unverified;
}

SectorStrip sectorStripOf(const FileContent& log, ByteSpan corrupt, const CorruptParts& parts)
{
    ByteSpan shown = corrupt;
    if (!parts.wrong.empty()) {
        shown = {std::min(corrupt.from, parts.wrong.front().bytes.from),
                 std::max(corrupt.to, parts.wrong.back().bytes.to)};
    }
    SectorStrip strip = emptyStripAround(shown, log.size());
    for (std::size_t cell = 0; cell < strip.cells.size(); ++cell) {
        strip.cells[cell] = stateOfCell(log, strip.bytesOf(cell), corrupt, parts);
    }
    std::ranges::transform(parts.wrong, std::back_inserter(strip.wrong), &WrongBytes::bytes);
    return strip;
}

} // namespace

ByteSpan SectorStrip::shownBy(std::size_t first, std::size_t end) const
{
    const ByteSpan all{bytesOf(first).from, bytesOf(end).from};
    std::optional<ByteSpan> shown;
    for (const ByteSpan& run : wrong) {
        if (run.overlaps(all)) {
            shown = ByteSpan{shown ? shown->from : std::max(run.from, all.from), std::min(run.to, all.to)};
        }
    }
    return shown.value_or(all);
}

Text FaultSummary::exportText() const
{
    return {{TR_N("Export %n records…"), "Export %n record…"}, {}, readable};
}

FaultSummary summarizeFault(const FileContent& log, const FaultFacts& facts, const CorruptParts& parts)
{
    FaultSummary summary{.segment = facts.segment, .pos = facts.range.bytes.from, .readable = parts.readable};
    if (parts.readable > 0) {
        summary.readableSentence = readableRecordsSentence(facts, parts);
    }
    if (facts.wrongByte.empty()) {
        summary.sectors = sectorStripOf(log, facts.range.bytes, parts);
    }

    const bool isOverwritten = !parts.wrong.empty() && parts.wrong.front().kind != WrongKind::FlippedBit;
    if (isOverwritten) {
        summary.headline =
            parts.wrong.size() == 1 ? headlineOfOneRun(parts.wrong.front(), facts) : headlineOfRuns(parts.wrong);
        summary.note = parts.readable > 0 ? summary.readableSentence : sentence(TR("No record is readable here."));
    } else {
        summary.headline = parts.readable > 0 ? summary.readableSentence : facts.problem;
        summary.note = noteOfUnplacedFault(log, facts);
    }
    return summary;
}

Text lengthInSectorsText(ByteSpan bytes)
{
    const TextArg length = arg::count(unitsIn(bytes, 1));
    if (isWholeUnits(bytes, kDiskPageBytes)) {
        return {{TR_N("%1 bytes: exactly %n pages."), "%1 bytes: exactly %n page."},
                {length},
                unitsIn(bytes, kDiskPageBytes)};
    }
    if (isWholeUnits(bytes, kDiskSectorBytes)) {
        return {{TR_N("%1 bytes: exactly %n sectors."), "%1 bytes: exactly %n sector."},
                {length},
                unitsIn(bytes, kDiskSectorBytes)};
    }
    return sentence(TR("%1 bytes."), {length});
}

Text offsetRangeText(Offset first, Offset last)
{
    return first == last ? sentence(TR("offset %1"), {first}) : sentence(TR("offsets %1 to %2"), {first, last});
}

} // namespace core
