// readMarkedPlace() takes the mark of a finding, which is a byte range and perhaps a field. PlaceReader parses the
// file around it into a tree of fields, and picks the cells to show by the kind of file:
//   - of a log, the fields of the record or batch header at the mark, or the first lines of foreign text;
//   - of an index or a producer snapshot, the entry at the mark and its neighbours;
//   - of a text file, the line at the mark and the lines around it.
// A finding that blames a record of an intact batch shows that record instead (readBlamedRecord()).
// For an index, the log then supplies the value that a wrong entry should have, or the entries that are missing.

#include "core/report/analyses/marked_place.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/format/field_builder.h"
#include "core/format/index.h"
#include "core/format/index_layout.h"
#include "core/io/path.h"
#include "core/report/analyses/right_entry_values.h"
#include "core/report/indexes/batch_locator.h"
#include "core/storage/damage/proven_marks.h"
#include "core/storage/fields/field_tree.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

// The most bytes that a cell shows:
constexpr std::uint64_t kCellBytes = 12;  // of a field
constexpr std::uint64_t kValueBytes = 20; // of the value that a finding is about
constexpr std::uint64_t kLineBytes = 48;  // of a field in a text file

constexpr std::size_t kMostCells = 32; // of a text file or a record
constexpr int kLinesAround = 2;

bool coversByte(const Field& field, std::uint64_t pos)
{
    return pos >= field.pos && pos < field.end();
}

/// The number in a field that ends before the mark at `pos`. From the mark on, any field may be misread.
std::optional<std::int64_t> numberBeforeMark(const Field& parent, std::string_view name, std::uint64_t pos)
{
    const auto field = std::ranges::find(parent.children, name, &Field::name);
    const bool isBefore = field != parent.children.end() && field->end() <= pos;
    const auto* const number = isBefore ? std::get_if<std::int64_t>(&field->value) : nullptr;
    return number != nullptr ? std::optional(*number) : std::nullopt;
}

Text titleOfMarkedRecord(const Field& batch, const Field& record, std::uint64_t pos)
{
    const std::optional<std::int64_t> base = numberBeforeMark(batch, "baseOffset", pos);
    const std::optional<std::int64_t> delta = numberBeforeMark(record, "offsetDelta", pos);
    const bool hasOffset = base && delta && *base >= 0 && *delta >= 0 && *delta <= INT64_MAX - *base;
    return hasOffset ? sentence(TR("Record %1"), {arg::offset(*base + *delta)}) : sentence(TR("Record"));
}

class PlaceReader {
public:
    PlaceReader(FieldsOf of, Mark mark)
        : of_(std::move(of))
        , place_{.pos = mark.pos, .mark = mark}
    {
    }

    Result<MarkedPlace> read(const RunContext& context) &&
    {
        if (of_.file.size() == 0) {
            return std::move(place_);
        }

        at_ = std::min<std::uint64_t>(place_.mark.pos, of_.file.size() - 1);
        // A mark without a length stands where something is absent. In a time index, that is where it is cut off.
        if (of_.name.kind == FileKind::TimeIndex && place_.mark.length == 0 && place_.mark.pos > 0) {
            at_ = std::min(at_, place_.mark.pos - 1); // the last whole entry, also if a part of the next one follows
        }
        ASSIGN_OR_RETURN(const Field tree, fieldsAt(of_, at_, {}, context));

        switch (of_.name.kind) {
        case FileKind::Log:
        case FileKind::KraftSnapshot:
            readLog(tree);
            break;
        case FileKind::OffsetIndex:
        case FileKind::TimeIndex:
        case FileKind::TxnIndex:
        case FileKind::ProducerSnapshot:
            readEntries(tree);
            break;
        default:
            readLines(tree);
        }

        // If the mark names a numeric field, its value in the file completes the mark.
        const PlaceCell* const marked = place_.mark.field != nullptr ? place_.markedCell() : nullptr;
        if (const auto* const stored = marked != nullptr ? std::get_if<std::int64_t>(&marked->field.value) : nullptr) {
            place_.mark.stored = *stored;
        }
        return std::move(place_);
    }

private:
    /// Adds a cell with at most `most` bytes of the field: those around the mark if it is in there, or else the first.
    PlaceCell& add(const Field& field, std::uint64_t most, bool startsRow = false)
    {
        // An exact mark covers a field or an index entry, rather than whole batches or a range of damage.
        const std::uint64_t count = std::min(field.length, most);
        const std::uint64_t centred = std::max(at_, count / 2) - count / 2;
        const std::uint64_t from = place_.mark.isExact() && coversByte(field, at_)
                                       ? std::clamp(centred, field.pos, field.end() - count)
                                       : field.pos;
        const Bytes bytes = of_.file.bytes(from, count);
        return place_.cells.emplace_back(
            PlaceCell{.field = {field.spec, field.label, field.pos, field.length, field.value, {}, field.damaged},
                      .from = from,
                      .bytes = {bytes.begin(), bytes.end()},
                      .startsRow = startsRow});
    }

    void readLog(const Field& tree)
    {
        // The unit to show is the batch, or the record that holds the mark. In a corrupt range, it is the part at the
        // mark that can still be read as a batch.
        const bool isDamage = tree.spec == &damageSpec();
        const Field* unit = isDamage ? nullptr : &tree;
        const Field* field = &tree;
        for (const std::size_t child : place_.mark.isExact() ? pathTo(tree, at_) : std::vector<std::size_t>()) {
            field = &field->children[child];
            const bool isBrokenBatch = isDamage && unit == nullptr && !field->children.empty();
            if (isBrokenBatch || field->spec == &kRecordGroup) {
                unit = field;
            }
        }

        if (isDamage && isPlainText(of_.file.bytes(tree.pos, tree.length))) {
            readForeignText(tree);
            return;
        }
        // If only a CRC shows that something is wrong, that CRC is outlined in its header.
        if (isDamage && unit == nullptr && tree.children.size() == 1 && failsCrc(tree.children.front())) {
            unit = &tree.children.front();
        }
        // Nothing at the mark can be divided into fields, so there are no cells.
        if (unit == nullptr || unit->children.size() < 2) {
            return;
        }

        const bool isRecord = unit->spec == &kRecordGroup;
        place_.pos = unit->pos;
        place_.title = isRecord ? titleOfMarkedRecord(tree, *unit, at_) : sentence(TR("Batch header"));
        for (const Field& child : unit->children) {
            // Of what follows a batch header, only the marked field is shown.
            const bool isPayload = !isRecord && child.pos >= unit->pos + at(kBatchV2, "records");
            if (child.length > 0 && (!isPayload || (place_.mark.isExact() && coversByte(child, at_)))) {
                add(child, kCellBytes);
            }
        }
    }

    /// Text in a log tells who wrote it, so it is shown as text rather than in hex.
    void readForeignText(const Field& range)
    {
        constexpr std::int64_t kMostLines = 5;
        constexpr std::uint64_t kMostLineBytes = 72;
        place_.form = MarkedPlace::Form::Lines;
        place_.title = sentence(TR("Text instead of batches"));
        place_.pos = range.pos;
        place_.mark = {range.pos, range.length};

        std::uint64_t from = range.pos;
        for (std::int64_t line = 1; line <= kMostLines && from < range.end(); ++line) {
            const Bytes rest = of_.file.bytes(from, range.end() - from);
            const auto length = static_cast<std::uint64_t>(std::ranges::find(rest, std::byte{'\n'}) - rest.begin());
            if (length > 0) {
                add({.spec = range.spec, .pos = from, .length = length}, kMostLineBytes, true).label =
                    sentence(TR("Line %1"), {arg::count(line)});
            }
            from += length + 1;
        }
    }

    /// The entry at the mark and its neighbours. The header of a snapshot counts as one.
    void readEntries(const Field& tree)
    {
        place_.form = MarkedPlace::Form::Entries;
        std::vector<std::vector<const Field*>> rows;
        std::size_t markedRow = 0;
        for (const Field& child : tree.children) {
            // An entry is a group of fields, and gets a row. The header of a snapshot is loose fields, which share one.
            const bool continuesHeader = child.children.empty() && fixedSize(child.spec->type) > 0 && !rows.empty();
            if (child.spec == &kUnparsedSpec && !coversByte(child, at_)) {
                continue;
            }
            if (!continuesHeader) {
                rows.emplace_back();
            }
            markedRow = coversByte(child, at_) ? rows.size() - 1 : markedRow;
            for (const Field& leaf : child.children.empty() ? std::span(&child, 1) : std::span(child.children)) {
                rows.back().push_back(&leaf);
            }
        }

        // The entries of a snapshot do not depend on each other, and are too wide for three of them.
        const std::size_t around = of_.name.kind == FileKind::ProducerSnapshot ? 0 : 1;
        const std::size_t endRow = std::min(rows.size(), markedRow + around + 1);
        for (std::size_t row = markedRow - std::min(markedRow, around); row < endRow; ++row) {
            for (const Field* const leaf : rows[row]) {
                add(*leaf, kCellBytes, leaf == rows[row].front());
            }
            place_.pos = row == markedRow ? rows[row].front()->pos : place_.pos;
        }
        place_.title =
            sentence(of_.name.kind == FileKind::ProducerSnapshot ? TR("Producer snapshot") : TR("Index entries"));
    }

    void readLines(const Field& tree)
    {
        const Bytes text = of_.file.bytes(0, tree.length);
        const auto isBreak = [&text](std::uint64_t pos) { return text[pos] == std::byte{'\n'}; };
        const auto lineStart = [&](std::uint64_t pos) {
            while (pos > 0 && !isBreak(pos - 1)) {
                --pos;
            }
            return pos;
        };
        const auto lineEnd = [&](std::uint64_t pos) {
            while (pos < text.size() && !isBreak(pos)) {
                ++pos;
            }
            return pos;
        };

        // The mark is extended to the end of its line. A mark at that end takes the whole line.
        place_.form = MarkedPlace::Form::Lines;
        place_.pos = lineStart(std::min<std::uint64_t>(place_.mark.pos, text.size()));
        const std::uint64_t wrongFrom = place_.mark.pos < lineEnd(place_.pos) ? place_.mark.pos : place_.pos;
        place_.mark = {wrongFrom, lineEnd(place_.pos) - wrongFrom};
        place_.title =
            sentence(TR("Line %1"), {arg::count(1 + std::ranges::count(text.first(place_.pos), std::byte{'\n'}))});

        std::uint64_t from = place_.pos;
        std::uint64_t to = place_.mark.end();
        for (int i = 0; i < kLinesAround; ++i) {
            from = from > 0 ? lineStart(from - 1) : 0;
            to = to < text.size() ? lineEnd(to + 1) : to;
        }

        // Each field in these lines becomes a cell. A field that spans lines is cut at their ends.
        at_ = place_.pos;
        while (from < to && place_.cells.size() < kMostCells) {
            const Field* leaf = &tree;
            for (const std::size_t child : pathTo(tree, from)) {
                leaf = &leaf->children[child];
            }
            const std::uint64_t end = std::max(from + 1, std::min(leaf->end(), lineEnd(from)));
            const bool isBlank = end == from + 1 && (isBreak(from) || text[from] == std::byte{' '});
            if (!isBlank) {
                add({.spec = leaf->spec, .pos = from, .length = end - from, .damaged = leaf->damaged}, kLineBytes,
                    from == 0 || isBreak(from - 1));
            }
            from = end;
        }
    }

    FieldsOf of_;
    MarkedPlace place_;
    std::uint64_t at_ = 0; // the byte of the file that is nearest to the mark
};

/// The fields of the record at the place's offset, with its value marked. Nothing if the record cannot be read.
std::optional<MarkedPlace> readBlamedRecord(const FileContent& log, const FindingPlace& where,
                                            const RunContext& context)
{
    const std::optional<BatchHeader> batch = batchAt(log.bytes(), where.filePos);
    if (!batch || !where.offset) {
        return std::nullopt;
    }
    const auto read = RecordStream::read(log, *batch, kDefaultMaxDecompressed, context);
    if (!read) {
        return std::nullopt;
    }
    const RecordStream& stream = *read.value();
    std::optional<std::uint64_t> number;
    stream.forEach(0, [&](std::uint64_t each, const Record& record) {
        if (record.offset == *where.offset) {
            number = each;
        }
        return !number;
    });
    const Field tree = number ? stream.fields(*number, 1) : Field();
    const auto record = std::ranges::find(tree.children, &kRecordGroup, &Field::spec);
    if (record == tree.children.end()) {
        return std::nullopt;
    }

    const char* const title = stream.isCompressed() ? TR("Record %1, decompressed") : TR("Record %1");
    MarkedPlace place{.title = sentence(title, {*where.offset}),
                      .pos = stream.isCompressed() ? where.filePos : record->pos,
                      .mark = {where.filePos, where.length},
                      .isDecompressed = stream.isCompressed()};
    for (const Field& field : record->children) {
        const bool isValue = field.spec->kind == FieldKind::Value;
        const std::uint64_t shown = std::min(field.length, isValue ? kValueBytes : kCellBytes);
        const Bytes bytes = stream.bytes().subspan(field.pos - stream.fieldsPos(), shown);
        if (shown > 0 && place.cells.size() < kMostCells) {
            place.cells.push_back(
                {.field = {field.spec, field.label, field.pos, field.length, field.value, {}, isValue},
                 .from = field.pos,
                 .bytes = {bytes.begin(), bytes.end()}});
        }
    }
    return place;
}

/// The value that the marked field of an offset index entry should have. The entry's other field is trusted to lead to
/// the batch: its offset if the position is marked, and its position if the offset is.
std::optional<std::int64_t> rightOfOffsetEntry(const Mark& mark, const FieldsOf& index, const FileContent& log,
                                               const RunContext& context)
{
    const Offset base = index.name.base.value_or(Offset{});
    const OffsetIndexView view(index.file, base);
    if (mark.pos / kOffsetEntryBytes >= view.slots()) {
        return std::nullopt;
    }
    const OffsetEntry entry = view.at(mark.pos / kOffsetEntryBytes);
    const BatchLocator locator(log, context);

    if (mark.field == &specOf(kOffsetIndexEntry, "position")) {
        const std::optional<BatchHeader> batch = entry.offset < base ? std::nullopt : locator.reaching(entry.offset);
        const bool holdsIt = batch && (batch->baseOffset <= entry.offset || batch->isLegacy());
        return holdsIt && batch->pos.value != entry.position ? std::optional(batch->pos.value) : std::nullopt;
    }

    const std::optional<BatchHeader> batch = locator.containing(entry.position);
    // An entry has the last offset of its batch, and stores it relative to the segment's base offset.
    return batch && batch->pos.value == entry.position && batch->lastOffset != entry.offset
               ? std::optional(batch->lastOffset - base)
               : std::nullopt;
}

/// A broker adds a time index entry with each offset index entry if the largest timestamp has grown, and a last one
/// when the segment rolls.
void addMissingTimeEntries(MarkedPlace& place, const TimeIndexView& times, const OffsetIndexView& offsets,
                           const BatchLocator& locator, const RunContext& context)
{
    constexpr std::size_t kMostShown = 3;
    if (times.entries() == 0) {
        return;
    }
    TimeEntry largest = times.at(times.entries() - 1);
    TimestampMs lastIndexed = largest.timestamp;
    const auto addIfGrown = [&] {
        if (largest.timestamp > std::exchange(lastIndexed, largest.timestamp) && ++place.missingCount <= kMostShown) {
            place.missingEntries.push_back(largest);
        }
    };

    const std::size_t offsetEntries = offsets.entries();
    std::size_t nextSlot = 0;
    std::optional<BatchHeader> batch = locator.reaching(largest.offset);
    for (; batch && !context.stopRequested(); batch = locator.after(*batch)) {
        if (batch->maxTimestamp > largest.timestamp) {
            largest.timestamp = batch->maxTimestamp;
            largest.offset = batch->lastOffset;
        }
        while (nextSlot < offsetEntries && offsets.at(nextSlot).position < batch->pos.value) {
            ++nextSlot;
        }
        if (nextSlot < offsetEntries && offsets.at(nextSlot).position == batch->pos.value) {
            addIfGrown();
        }
    }
    addIfGrown();
}

/// For a time index entry whose offset is out of order, the offset of the entry before it. Nothing if the entry is in
/// order: its offset may then be true, and the log may have lost it.
std::optional<Offset> offsetBeforeStrayEntry(const TimeIndexView& view, std::size_t slot, Offset base)
{
    if (slot >= view.entries()) {
        return std::nullopt;
    }
    const Offset before = slot > 0 ? std::max(base, view.at(slot - 1).offset) : base;
    const Offset own = view.at(slot).offset;
    const bool strays = own < before || (slot + 1 < view.entries() && own > view.at(slot + 1).offset);
    return strays ? std::optional(before) : std::nullopt;
}

} // namespace

const PlaceCell* MarkedPlace::markedCell() const
{
    const auto found = std::ranges::find_if(cells, [this](const PlaceCell& cell) {
        return coversByte(cell.field, mark.pos) && mark.end() <= cell.field.end();
    });
    return found == cells.end() || mark.length == 0 ? nullptr : &*found;
}

Result<MarkedPlace> readMarkedPlace(const Directory& directory, const Finding& finding, std::size_t place,
                                    const RunContext& context)
{
    ASSIGN_OR_RETURN(FileContent file, directory.open(joinPath(finding.dir, finding.file)));
    FieldsOf of{std::move(file), parseFileName(finding.file)};
    const auto sibling = [&](const char* suffix) -> std::optional<FileContent> {
        const Result<FileContent> other =
            of.name.base ? directory.open(joinPath(finding.dir, segmentFileName(*of.name.base, suffix))) : Error{};
        return other ? std::optional(other.value()) : std::nullopt;
    };

    if (blamesRecord(finding)) {
        if (std::optional<MarkedPlace> record = readBlamedRecord(of.file, finding.places.at(place), context)) {
            return std::move(*record);
        }
    }

    Mark mark = markOf(finding, place);
    if (of.name.kind == FileKind::Log) {
        of.offsetIndex = sibling(".index");
    } else if (of.name.kind == FileKind::OffsetIndex && mark.field != nullptr) {
        const std::optional<FileContent> log = sibling(".log");
        mark.right = log ? rightOfOffsetEntry(mark, of, *log, context) : std::nullopt;
    } else if (const std::optional<FileContent> log = sibling(".log"); log && of.name.kind == FileKind::TimeIndex) {
        mark = withRightTimeValue(mark, {of.file, *of.name.base}, BatchLocator(*log, context));
    } else if (log && of.name.kind == FileKind::TxnIndex) {
        mark = withRightTransactionValue(mark, {of.file, *of.name.base}, BatchLocator(*log, context));
    }
    Result<MarkedPlace> read = PlaceReader(of, mark).read(context);

    const bool lacksTimeEntries = of.name.kind == FileKind::TimeIndex && mark.length == 0;
    if (const std::optional<FileContent> log = read && lacksTimeEntries ? sibling(".log") : std::nullopt) {
        const Offset base = of.name.base.value_or(Offset{});
        addMissingTimeEntries(read.value(), {of.file, base}, {sibling(".index").value_or(FileContent()), base},
                              BatchLocator(*log, context), context);
    }
    return read;
}

void placeEntriesAtTheirBatches(Finding& finding, const Directory& directory, const std::string& dir,
                                const RunContext& context)
{
    const Offset base = finding.segment.value_or(Offset{});
    const Result<FileContent> file = directory.open(joinPath(dir, finding.file));
    const Result<FileContent> log = directory.open(joinPath(dir, segmentFileName(base, ".log")));
    for (std::size_t i = 0; file && log && i < finding.places.size(); ++i) {
        const Mark mark = markOf(finding, i);
        std::optional<Offset> right;
        if (mark.field == &specOf(kOffsetIndexEntry, "relativeOffset")) {
            const auto relative =
                rightOfOffsetEntry(mark, {file.value(), parseFileName(finding.file)}, log.value(), context);
            right = relative ? std::optional(base + *relative) : std::nullopt;
        } else if (mark.field == &specOf(kTimeIndexEntry, "relativeOffset")) {
            right = offsetBeforeStrayEntry(TimeIndexView(file.value(), base), mark.pos / kTimeEntryBytes, base);
        }
        finding.places[i].offset = right ? right : finding.places[i].offset;
    }
}

} // namespace core
