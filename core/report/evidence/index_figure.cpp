#include "core/report/evidence/index_figure.h"

#include <algorithm>

#include "core/format/index_layout.h"
#include "core/report/analyses/marked_place.h"
#include "core/report/analyses/sheet.h"
#include "core/report/evidence/byte_lines.h"
#include "core/report/evidence/correction.h"
#include "core/report/evidence/index_arrows.h"

namespace core {

namespace {

/// `values` are in the order of indexColumns().
Text entryMeaning(IndexFile file, const std::vector<TextArg>& values)
{
    switch (file) {
    case IndexFile::OffsetIndex:
        return sentence(TR("offset %1 is at position %2"), values);
    case IndexFile::TimeIndex:
        return sentence(TR("%1, offset %2"), values);
    case IndexFile::TxnIndex:
        break;
    }
    return sentence(TR("producer %1 aborted offsets %2 to %3"), values);
}

bool blamesEntryOffset(const Mark& mark)
{
    return mark.field == &specOf(kOffsetIndexEntry, "relativeOffset");
}

/// The values of an entry of an offset or time index, once its marked field is right.
std::vector<TextArg> correctedValues(const IndexRow& row, const Mark& mark, Offset base)
{
    if (mark.field == &specOf(kTimeIndexEntry, "relativeOffset")) {
        return {row.values.front(), cell::offset(base + *mark.right)};
    }
    if (!row.position) {
        return {arg::time(*mark.right), cell::offset(row.offset)};
    }
    if (blamesEntryOffset(mark)) {
        return {cell::offset(base + *mark.right), arg::byte(*row.position)};
    }
    return {cell::offset(row.offset), arg::byte(*mark.right)};
}

Correction entryCorrection(const IndexScene& scene, const MarkedPlace& place, Offset base)
{
    const IndexRow& row = *scene.focused();
    const Mark& mark = place.mark;
    const std::uint64_t pos = row.slot * entryBytesOf(scene.file);
    const std::uint64_t end = pos + entryBytesOf(scene.file);

    Correction correction{.pos = pos, .stored = {.meaning = entryMeaning(scene.file, row.values)}};
    if (scene.file == IndexFile::TxnIndex) {
        // The 34 bytes of such an entry have no room, so only the wrong field is shown.
        correction = correctionOf(mark).value_or(correction);
    } else {
        for (const PlaceCell& field : place.cells) {
            if (field.from >= pos && field.from < end) {
                std::ranges::copy(field.bytes, std::back_inserter(correction.stored.bytes));
            }
        }
        if (mark.right && mark.pos >= pos && mark.end() <= pos + correction.stored.bytes.size()) {
            correction.right = {withFieldValue(correction.stored.bytes, pos, mark, *mark.right),
                                entryMeaning(scene.file, correctedValues(row, mark, base))};
        }
    }

    correction.caption =
        sentence(TR("Entry %1, at position %2 of the index"), {cell::position(row.slot), cell::position(pos)});
    return correction;
}

/// A stray write can put records into an index. An entry is believed if one of its fields fits the segment, and the
/// others are not far off.
bool mayBeStrayBytes(const IndexRow& row, IndexFile file, const SegmentIndexHealth& segment, const MarkedPlace& place)
{
    const bool offsetFits = row.offset >= segment.base && row.offset <= segment.end;
    const bool positionFits = row.position >= 0 && std::cmp_less(*row.position, segment.logBytes);
    const auto isFarOff = [&](const PlaceCell& each) {
        const std::string_view name = each.field.spec->name;
        const bool fits = (name == "position" && positionFits) || (name == "relativeOffset" && offsetFits);
        return each.from / entryBytesOf(file) == row.slot && !fits &&
               hidesAsStrayBytes(each.bytes, PayloadForm::Hidden);
    };

    // In a large segment, four random bytes are often a position inside the log.
    const bool startsBatch = row.batch && row.position == row.batch->pos.value;
    return (!offsetFits && !startsBatch) || std::ranges::any_of(place.cells, isFarOff);
}

std::vector<std::vector<Text>> entryTable(const IndexScene& scene)
{
    std::vector<std::vector<Text>> table = {
        {sentence(TR("Position")), sentence(TR("Index entry")), sentence(TR("Meaning")), sentence(TR("State"))}};
    for (const IndexRow& row : scene.rows) {
        table.push_back({cell::asText(cell::position(row.slot * entryBytesOf(scene.file))),
                         cell::asText(cell::position(row.slot)), entryMeaning(scene.file, row.values), row.has});
    }
    return table;
}

} // namespace

std::optional<Illustration> illustrateIndexEntry(const PartitionDir& partition, const SegmentIndexHealth& segment,
                                                 const Finding& finding, PayloadForm payload, const RunContext& context)
{
    const IndexFile file = *indexFileOf(finding.file);
    const std::size_t slot = finding.places.front().filePos / entryBytesOf(file);
    if (!segment.hasLog || !segment.of(file).anyWrong(slot, slot + 1)) {
        return std::nullopt;
    }

    Result<IndexScene> read = readIndexScene(partition, segment, {file, slot}, context);
    const Result<MarkedPlace> place = readMarkedPlace(*partition.directory, finding, 0, context);
    if (!read || !place || read.value().focused() == nullptr) {
        return std::nullopt;
    }

    IndexScene& scene = read.value();
    const Mark& mark = place.value().mark;
    std::erase_if(scene.rows, [&](const IndexRow& row) {
        const bool isNear = row.slot + 1 >= slot && row.slot <= slot + 1;
        const bool isExplained = row.slot == slot && mark.isOneBit();
        return !isNear ||
               (payload == PayloadForm::Hidden && !isExplained && mayBeStrayBytes(row, file, segment, place.value()));
    });
    if (scene.focused() == nullptr) {
        return std::nullopt;
    }

    IndexRow& wrong = *std::ranges::find(scene.rows, slot, &IndexRow::slot);
    if (blamesEntryOffset(mark)) {
        wrong.right.reset(); // it was looked up by the wrong offset
    }

    Illustration result{.figure = indexArrowsFigure(scene), .remark = wrong.effect};
    result.figure.table = entryTable(scene);
    appendCorrection(result.figure, entryCorrection(scene, place.value(), segment.base));
    if (mark.isOneBit() && segment.of(file).wrong == 1) {
        result.heading = sentence(TR("One bit of an index entry is flipped"));
        result.saysAll = true;
    }
    return result;
}

} // namespace core
