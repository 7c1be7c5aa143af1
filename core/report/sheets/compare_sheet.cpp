// comparePair() compares two replicas once: their logs with compareLogs(), or two files of another kind entry by entry.
// compareAnswer() words the result. compareSheet() adds what only the window shows: the batches of both replicas side
// by side around one offset (AlignedBatches), and their leader epochs.
//
// Throughout, an array of two holds replica A at index 0 and replica B at index 1.

#include "core/report/sheets/compare_sheet.h"

#include <algorithm>
#include <deque>
#include <fmt/format.h>
#include <map>

#include "core/segment/decode.h"
#include "core/segment/log_cursor.h"

namespace core {

namespace {

bool isSameData(RangeState state)
{
    return state == RangeState::Equal || state == RangeState::SameRecords;
}

SheetTone toneOfRange(RangeState state)
{
    switch (state) {
    case RangeState::Equal:
    case RangeState::SameRecords:
        return SheetTone::Ok;
    case RangeState::Epoch:
    case RangeState::Records:
        return SheetTone::Wrong;
    case RangeState::OnlyInA:
    case RangeState::OnlyInB:
    case RangeState::FewerInA:
    case RangeState::FewerInB:
    case RangeState::FewerInBoth:
        return SheetTone::Info;
    case RangeState::DamagedInA:
    case RangeState::DamagedInB:
    case RangeState::DamagedInBoth:
        break;
    }
    return SheetTone::Loss;
}

/// 0 for a file that is no index.
std::size_t indexEntryBytesOf(FileKind kind)
{
    switch (kind) {
    case FileKind::OffsetIndex:
        return kOffsetEntryBytes;
    case FileKind::TimeIndex:
        return kTimeEntryBytes;
    case FileKind::TxnIndex:
        return kTxnEntryBytes;
    default:
        return 0;
    }
}

/// Compares two files that hold no batches, such as indexes or checkpoints, entry by entry.
Result<Sheet> entrySheet(const std::array<PartitionDir, 2>& replicas, const std::array<std::string, 2>& files,
                         const RunContext& context)
{
    std::array<FileContent, 2> contents;
    std::array<EntryList, 2> lists;
    for (const std::size_t side : {0U, 1U}) {
        const Result<FileContent> content = openFile(replicas[side], files[side]);
        if (!content) {
            return content.error();
        }
        contents[side] = content.value();
        Result<EntryList> list = entriesOf(contents[side], parseFileName(files[side]), files[side]);
        if (!list) {
            return list.error();
        }
        lists[side] = std::move(list).value();
    }

    const auto comparison = compareEntries(*lists[0].table, *lists[1].table, SheetTable::kMaxRows, context);
    if (!comparison) {
        return comparison.error();
    }
    Sheet sheet = compareAnswer(comparison.value());

    // A row leads to its entry in A, if A has that entry.
    const FileName name = parseFileName(files[0]);
    const std::size_t entryBytes = indexEntryBytesOf(name.kind);
    for (std::size_t i = 0; i < comparison.value().listed.size(); ++i) {
        if (const auto& [entry, a, b] = comparison.value().listed[i]; !a.empty()) {
            sheet.tables.front().rows[i].place = SheetPlace{{}, name.base, files[0], entry * entryBytes, entryBytes};
        }
    }
    return sheet;
}

/// A batch of one replica, with the file that holds it.
struct SideBatch {
    BatchHeader header = {};
    bool sound = true;                // false: it is corrupt, or the file ends inside it
    const Segment* segment = nullptr; // null: this replica has no such batch
    FileContent log = {};

    Bytes bytes() const { return log.bytes(static_cast<std::uint64_t>(header.pos.value), header.size); }
};
using BatchPair = std::array<SideBatch, 2>;

/// Any difference in the bytes of two valid batches counts as RangeState::Records.
RangeState stateOfBatchPair(const BatchPair& pair)
{
    const auto& [a, b] = pair;
    if (!a.sound) {
        return b.sound ? RangeState::DamagedInA : RangeState::DamagedInBoth;
    }
    if (!b.sound) {
        return RangeState::DamagedInB;
    }
    if (a.segment == nullptr) {
        return RangeState::OnlyInB;
    }
    if (b.segment == nullptr) {
        return RangeState::OnlyInA;
    }
    return std::ranges::equal(a.bytes(), b.bytes()) ? RangeState::Equal : RangeState::Records;
}

/// Batches are paired by base offset and compared as bytes, so some states say less here than they do of a range.
const char* batchPairWords(RangeState state)
{
    switch (state) {
    case RangeState::Records:
        return CORE_TEXT("core", "different bytes");
    case RangeState::OnlyInA:
        return CORE_TEXT("core", "starts only in A");
    case RangeState::OnlyInB:
        return CORE_TEXT("core", "starts only in B");
    default:
        return differenceWords(state);
    }
}

/// The batches of both replicas around an offset, paired by base offset. Each pair is a row of the main table, and has
/// its header fields, first records and bytes in three detail tables.
class AlignedBatches {
public:
    AlignedBatches(const ComparedPair& pair, Offset focus, const RunContext& context)
        : focus_(focus)
    {
        for (const std::size_t side : {0U, 1U}) {
            collect(pair.replicas[side], side, context);
        }
    }

    void addTo(Sheet& sheet, const RunContext& context)
    {
        SheetTable table{
            "batches",
            CORE_TEXT("core", "Batches"),
            {"A", CORE_TEXT("core", "Epoch"), "B", CORE_TEXT("core", "Epoch"), CORE_TEXT("core", "Result")}};
        bool focused = false;
        for (const auto& [base, pair] : batches_) {
            // Outside these offsets one replica was not read, so its batch would wrongly seem to be absent.
            if (base < knownFrom_ || base > knownTo_ || context.stopRequested()) {
                continue;
            }
            group_ = std::to_string(base.value);
            place_ = pair[0].segment != nullptr ? std::optional(cell::placeOf(*pair[0].segment, pair[0].header))
                                                : std::nullopt;
            SheetRow row = batchRow(pair);
            row.marked = !focused && std::max(pair[0].header.lastOffset, pair[1].header.lastOffset) >= focus_;
            focused = focused || row.marked;
            table.add(std::move(row));
            addFields(pair);
            addRecords(pair);
            addBytes(pair);
        }
        sheet.tables.insert(sheet.tables.begin(), std::move(table));
        sheet.detailTables = {std::move(fields_), std::move(records_), std::move(bytes_)};
    }

private:
    static constexpr std::size_t kBefore = 3; // batches shown before the focus
    /// The most batches of a replica, and the most records and rows of bytes of a batch.
    static constexpr std::size_t kRows = 50;

    /// Reads the batches of one replica around the focus, and narrows knownFrom_ and knownTo_ to what was read.
    void collect(const PartitionDir& replica, std::size_t side, const RunContext& context)
    {
        std::span<const Segment> segments = replica.segments;
        // Reading starts in the segment of the offset before the focus. If the focus begins a segment, the batches
        // before it are then still shown.
        if (const Segment* const first = replica.segmentOf(focus_ + -1); first != nullptr && first != segments.data()) {
            segments = segments.subspan(static_cast<std::size_t>(first - segments.data()));
            knownFrom_ = std::max(knownFrom_, first->base);
        }

        // Slide a window over the batches until it reaches the focus, and then fill it.
        LogCursor cursor(replica, segments, context, [](const Error&) {});
        std::deque<LogCursor::Item> items;
        for (; cursor.front() != nullptr && items.size() < kRows; cursor.pop()) {
            items.push_back(*cursor.front());
            if (items.size() > kBefore && items.back().batch.header.lastOffset < focus_) {
                knownFrom_ = std::max(knownFrom_, items.front().batch.header.baseOffset + 1);
                items.pop_front();
            }
        }
        if (cursor.front() != nullptr) {
            knownTo_ = std::min(knownTo_, cursor.front()->batch.header.baseOffset + -1);
        }

        std::map<std::size_t, FileContent> logs;
        for (const LogCursor::Item& item : items) {
            const Segment& segment = segments[item.segment];
            if (!logs.contains(item.segment)) {
                const Result<FileContent> log = openFile(replica, segment.log.name);
                logs[item.segment] = log ? log.value() : FileContent();
            }
            const FileContent& log = logs[item.segment];
            batches_[item.batch.header.baseOffset][side] = {
                item.batch.header, item.sound && item.batch.header.end() <= log.size(), &segment, log};
        }
    }

    SheetRow batchRow(const BatchPair& pair) const
    {
        SheetRow row{.place = place_, .group = group_};
        for (const SideBatch& side : pair) {
            row.cells.push_back(side.segment != nullptr ? SheetCell(cell::offsets(side.header)) : SheetCell());
            row.cells.push_back(cell::knownNumber(side.header.partitionLeaderEpoch));
        }

        const RangeState state = stateOfBatchPair(pair);
        row.cells.emplace_back(sentence(batchPairWords(state)));
        row.tone = state == RangeState::Equal ? SheetTone::Plain : toneOfRange(state);
        return row;
    }

    /// Adds a row with a value of A and one of B to a detail table, for the batches at hand.
    void addPair(SheetTable& table, SheetCell name, const std::array<std::optional<TextArg>, 2>& values) const
    {
        const auto shown = [](const std::optional<TextArg>& value) { return value ? SheetCell(*value) : SheetCell(); };
        const bool differ = values[0] && values[1] && values[0] != values[1];
        table.add({.cells = {std::move(name), shown(values[0]), shown(values[1])},
                   .place = place_,
                   .tone = differ ? SheetTone::Info : SheetTone::Plain,
                   .group = group_});
    }

    void addFields(const BatchPair& pair)
    {
        const auto add = [&](const char* name, TextArg (*read)(const BatchHeader&)) {
            const auto of = [read](const SideBatch& side) {
                return side.segment != nullptr ? std::optional(read(side.header)) : std::nullopt;
            };
            addPair(fields_, sentence(name), {of(pair[0]), of(pair[1])});
        };

        add(CORE_TEXT("core", "Leader epoch"),
            [](const BatchHeader& h) { return arg::number(h.partitionLeaderEpoch); });
        add("CRC", [](const BatchHeader& h) { return arg::hex32(h.crc); });
        add(CORE_TEXT("core", "Bytes"), [](const BatchHeader& h) { return cell::count(h.size); });
        add(CORE_TEXT("core", "Records"), [](const BatchHeader& h) { return arg::count(h.count); });
        add(CORE_TEXT("core", "Largest timestamp"),
            [](const BatchHeader& h) { return arg::time(h.maxTimestamp.value); });
        add(CORE_TEXT("core", "Producer"), [](const BatchHeader& h) { return arg::number(h.producerId); });
        add(CORE_TEXT("core", "Producer epoch"), [](const BatchHeader& h) { return arg::number(h.producerEpoch); });
        add(CORE_TEXT("core", "Base sequence"), [](const BatchHeader& h) { return arg::number(h.baseSequence); });
        add(CORE_TEXT("core", "Codec"), [](const BatchHeader& h) { return cell::text(codecName(h.codec())); });
    }

    void addRecords(const BatchPair& pair)
    {
        std::map<Offset, std::array<std::optional<TextArg>, 2>> records;
        Offset limit{INT64_MAX}; // up to here, the records of both batches were read
        const auto text = [](const std::optional<Bytes>& bytes) {
            return bytes ? std::get<TextArg>(cell::payload(bytes)).text : "null";
        };
        for (const std::size_t side : {0U, 1U}) {
            std::size_t left = kRows;
            if (pair[side].segment != nullptr && pair[side].sound) {
                decoder_.decode(pair[side].log.bytes(), pair[side].header, [&](const Record& record) {
                    records[record.offset][side] = arg::words(text(record.key) + " = " + text(record.value));
                    if (--left == 0) {
                        limit = std::min(limit, record.offset);
                    }
                    return left > 0;
                });
            }
        }

        records.erase(records.upper_bound(limit), records.end());
        for (const auto& [offset, values] : records) {
            addPair(records_, cell::offset(offset), values);
            records_.rows.back().details = {
                sentence("A: %1\nB: %2", {values[0].value_or(arg::words("")), values[1].value_or(arg::words(""))})};
        }
    }

    /// Adds the bytes of the header, and after it only the rows that differ.
    void addBytes(const BatchPair& pair)
    {
        constexpr std::size_t kRowBytes = 8;
        const auto hex = [](Bytes bytes) {
            std::string text;
            for (const std::byte each : bytes) {
                text += fmt::format("{}{:02X}", text.empty() ? "" : " ", std::to_integer<int>(each));
            }
            return bytes.empty() ? std::nullopt : std::optional(arg::words(text));
        };
        const auto slice = [&](Bytes bytes, std::size_t at) {
            return at < bytes.size() ? bytes.subspan(at, std::min(+kRowBytes, bytes.size() - at)) : Bytes();
        };

        const Bytes a = pair[0].bytes();
        const Bytes b = pair[1].bytes();
        for (std::size_t at = 0, rows = 0; at < std::max(a.size(), b.size()) && rows < kRows; at += kRowBytes) {
            if (at < kMinBatchBytesV2 || !std::ranges::equal(slice(a, at), slice(b, at))) {
                addPair(bytes_, cell::position(at), {hex(slice(a, at)), hex(slice(b, at))});
                // The row's place is narrowed from A's batch to these bytes. It is set whenever A has bytes here.
                if (std::optional<SheetPlace>& place = bytes_.rows.back().place; at < a.size()) {
                    place->pos += at;
                    place->length = slice(a, at).size();
                }
                ++rows;
            }
        }
    }

    Offset focus_;
    Offset knownFrom_ = {INT64_MIN}; // both replicas were read for these base offsets
    Offset knownTo_ = {INT64_MAX};
    std::map<Offset, BatchPair> batches_;
    BatchDecoder decoder_;
    std::string group_;               // of the pair whose rows are being added
    std::optional<SheetPlace> place_; // of that pair's batch in A
    SheetTable fields_{"fields", CORE_TEXT("core", "Fields"), {CORE_TEXT("core", "Field"), "A", "B"}};
    SheetTable records_{"records", CORE_TEXT("core", "First records"), {CORE_TEXT("core", "Offset"), "A", "B"}};
    SheetTable bytes_{
        .id = "bytes",
        .title = CORE_TEXT("core", "Bytes"),
        .columns = {CORE_TEXT("core", "Position"), "A", "B"},
        .caption = sentence(CORE_TEXT("core", "The header and the first differences, by position in the batch.")),
        .fixedPitch = true};
};

/// A range does not say which kind of damage it has. So for a replica with read errors, the words fit both kinds.
const char* comparedRangeWords(RangeState state, const Comparison& comparison)
{
    const bool failsInA = comparison.copy(CopySide::A).unreadableBytes > 0;
    const bool failsInB = comparison.copy(CopySide::B).unreadableBytes > 0;
    if (state == RangeState::DamagedInA && failsInA) {
        return CORE_TEXT("core", "A cannot be read there");
    }
    if (state == RangeState::DamagedInB && failsInB) {
        return CORE_TEXT("core", "B cannot be read there");
    }
    if (state == RangeState::DamagedInBoth && (failsInA || failsInB)) {
        return CORE_TEXT("core", "neither can be read there");
    }
    return differenceWords(state);
}

/// Draws a range on the strip of each replica that has it. Damage has its colour only on the damaged replica's strip.
void addRangeToStrips(Sheet& sheet, const ComparedRange& range, const Text& label)
{
    for (const std::size_t side : {0U, 1U}) {
        const RangeState onlyInOther = side == 0 ? RangeState::OnlyInB : RangeState::OnlyInA;
        const RangeState damagedInOther = side == 0 ? RangeState::DamagedInB : RangeState::DamagedInA;
        if (range.state != onlyInOther) {
            const SheetTone tone = range.state == damagedInOther ? SheetTone::Info : toneOfRange(range.state);
            sheet.strips[side].spans.push_back({range.from, range.to + 1, label, tone});
        }
    }
}

void addComparedRanges(Sheet& sheet, const Comparison& comparison)
{
    SheetTable table{"ranges",
                     CORE_TEXT("core", "Ranges"),
                     {CORE_TEXT("core", "First offset"), CORE_TEXT("core", "Last offset"), CORE_TEXT("core", "Result"),
                      CORE_TEXT("core", "Batches in A"), CORE_TEXT("core", "Batches in B"),
                      CORE_TEXT("core", "Bytes in A"), CORE_TEXT("core", "Bytes in B")}};
    sheet.strips = {{"A"}, {"B"}};
    for (const ComparedRange& range : comparison.ranges) {
        const Text label =
            sentence(range.state == RangeState::SameRecords ? CORE_TEXT("core", "same records in different batches")
                                                            : comparedRangeWords(range.state, comparison));
        table.add({{cell::offset(range.from), cell::offset(range.to), label, cell::count(range.batches[0]),
                    cell::count(range.batches[1]), cell::count(range.bytes[0]), cell::count(range.bytes[1])},
                   range.state == RangeState::OnlyInB ? std::nullopt : std::optional(SheetPlace{range.from}),
                   toneOfRange(range.state)});
        addRangeToStrips(sheet, range, label);
    }

    for (const auto& [from, to] : comparison.commonGaps) {
        for (SheetStrip& strip : sheet.strips) {
            strip.spans.push_back({from, to + 1, sentence(CORE_TEXT("core", "missing in both")), SheetTone::Loss});
        }
    }
    table.omitted = comparison.rangeCount - comparison.ranges.size();
    sheet.tables.push_back(std::move(table));
}

Text spotText(const LogSpot& spot)
{
    std::vector<Text> parts = {sentence(CORE_TEXT("core", "segment %1"), {cell::offset(spot.segment)}),
                               sentence(CORE_TEXT("core", "position %1"), {cell::position(spot.pos)})};
    if (!spot.batch) {
        parts.push_back(sentence(CORE_TEXT("core", "end of the log")));
        return cell::list(parts);
    }
    parts.push_back(sentence(spot.sound ? CORE_TEXT("core", "batch %1 to %2, %3 bytes, CRC %4")
                                        : CORE_TEXT("core", "corrupt batch %1 to %2, %3 bytes, CRC %4"),
                             {cell::offset(spot.batch->baseOffset), cell::offset(spot.batch->lastOffset),
                              cell::count(spot.batch->size), arg::hex32(spot.batch->crc)}));
    if (!spot.batch->isLegacy()) {
        parts.push_back(
            sentence(CORE_TEXT("core", "leader epoch %1"), {arg::number(spot.batch->partitionLeaderEpoch)}));
    }
    return cell::list(parts);
}

void addDifferenceFacts(Sheet& sheet, const Comparison& comparison, const char* title,
                        const CompareDifference& difference)
{
    sheet.facts.push_back(
        cell::fact(title, cell::list({sentence(CORE_TEXT("core", "offset %1"), {cell::offset(difference.offset)}),
                                      sentence(comparedRangeWords(difference.state, comparison))})));
    for (const std::size_t side : {0U, 1U}) {
        if (difference.at[side]) {
            sheet.facts.push_back(cell::fact(side == 0 ? CORE_TEXT("core", "At that offset in A")
                                                       : CORE_TEXT("core", "At that offset in B"),
                                             spotText(*difference.at[side])));
        }
    }
    if (difference.byte) {
        sheet.facts.push_back(
            cell::fact(CORE_TEXT("core", "First different byte"),
                       sentence(difference.field.empty() ? CORE_TEXT("core", "byte %1 of the batch")
                                                         : CORE_TEXT("core", "byte %1 of the batch (%2)"),
                                {cell::position(*difference.byte), arg::name(difference.field)})));
    }
}

/// The epochs near the divergence, with "…" on each side where more are left out.
Text comparedEpochList(const std::vector<EpochEntry>& all, const Comparison& comparison)
{
    const std::vector<EpochEntry> near = epochsAround(all, comparison);
    if (near.empty()) {
        return sentence(CORE_TEXT("core", "none"));
    }

    std::vector<Text> parts;
    parts.reserve(near.size() + 2);
    if (near.front() != all.front()) {
        parts.push_back(sentence("…"));
    }
    for (const EpochEntry& each : near) {
        parts.push_back(
            sentence(CORE_TEXT("core", "%1 from %2"), {arg::number(each.epoch), cell::offset(each.startOffset)}));
    }
    if (near.back() != all.back()) {
        parts.push_back(sentence("…"));
    }
    return cell::list(parts);
}

SheetTable replicaTable(const Comparison& comparison)
{
    SheetTable table{"replicas",
                     CORE_TEXT("core", "Replicas"),
                     {CORE_TEXT("core", "Replica"), CORE_TEXT("core", "Segments"), CORE_TEXT("core", "Bytes"),
                      CORE_TEXT("core", "Batches"), CORE_TEXT("core", "Log start"), CORE_TEXT("core", "Log end"),
                      CORE_TEXT("core", "High watermark"), CORE_TEXT("core", "Leader epochs in batches"),
                      "leader-epoch-checkpoint"}};
    for (const ComparedCopy& copy : comparison.copies) {
        table.add({{arg::name(table.rows.empty() ? "A" : "B"), cell::count(copy.segments), cell::count(copy.logBytes),
                    cell::count(copy.batches), cell::knownOffset(copy.logStart), cell::knownOffset(copy.logEnd),
                    cell::knownOffset(copy.highWatermark), comparedEpochList(copy.epochs, comparison),
                    comparedEpochList(copy.fileEpochs, comparison)}});
    }
    return table;
}

SheetTable comparedEpochs(const Comparison& comparison)
{
    std::map<std::int32_t, std::array<std::optional<Offset>, 2>> starts;
    for (const std::size_t side : {0U, 1U}) {
        for (const EpochEntry& entry : comparison.copies[side].epochs) {
            starts[entry.epoch][side] = entry.startOffset;
        }
    }
    SheetTable table{
        "epochs",
        CORE_TEXT("core", "Leader epochs"),
        {CORE_TEXT("core", "Epoch"), CORE_TEXT("core", "First offset in A"), CORE_TEXT("core", "First offset in B")}};
    for (const auto& [epoch, at] : starts) {
        const SheetTone tone = at[0] == at[1] ? SheetTone::Plain : SheetTone::Info;
        table.add({{arg::number(epoch), cell::knownOffset(at[0]), cell::knownOffset(at[1])},
                   at[0] ? std::optional(SheetPlace{at[0]}) : std::nullopt,
                   tone});
    }
    return table;
}

/// The start of the first different range after `offset`. After the last one, it begins again at the first.
std::optional<Offset> nextDifference(const Comparison& comparison, std::optional<Offset> offset)
{
    for (const ComparedRange& range : comparison.ranges) {
        // Every offset compares as greater than an empty `offset`, which thus finds the first difference.
        if (!isSameData(range.state) && range.from > offset) {
            return range.from;
        }
    }
    return offset ? nextDifference(comparison, {}) : std::nullopt;
}

/// A follower truncates such records after every leader change, so the check only notes them.
bool divergesAboveHighWatermark(const Comparison& comparison)
{
    if (comparison.outcome != Comparison::Outcome::Diverged || !comparison.keep || !comparison.divergence) {
        return false;
    }

    // `keep` is the replica that the comparison advises to keep, so the other one would lose its end.
    const std::optional<Offset>& committed = comparison.copy(otherOf(*comparison.keep)).highWatermark;
    return committed && *committed <= comparison.divergence->offset;
}

SheetTone toneOfComparison(const Comparison& comparison)
{
    if (comparison.outcome == Comparison::Outcome::Same) {
        return SheetTone::Ok;
    }
    const bool isHarmless = comparison.outcome == Comparison::Outcome::Behind ||
                            comparison.outcome == Comparison::Outcome::Compacted ||
                            divergesAboveHighWatermark(comparison);
    return isHarmless ? SheetTone::Info : SheetTone::Loss;
}

} // namespace

Sheet compareAnswer(const Comparison& comparison)
{
    Sheet sheet{
        .answer = {comparison.sentence}, .explanation = comparison.reasons, .tables = {replicaTable(comparison)}};
    sheet.tone = toneOfComparison(comparison);
    // `first` is a difference of any kind, such as offsets that only one replica has. `divergence` is where the records
    // or leader epochs conflict, which can be the same place or a later one.
    if (const std::optional<CompareDifference>& first = comparison.first) {
        addDifferenceFacts(sheet, comparison, CORE_TEXT("core", "First difference"), *first);
        if (const auto& later = comparison.divergence;
            later && (later->offset != first->offset || later->state != first->state)) {
            addDifferenceFacts(sheet, comparison, CORE_TEXT("core", "Divergence"), *later);
        }
    }
    addComparedRanges(sheet, comparison);
    return sheet;
}

Sheet compareAnswer(const EntryComparison& comparison)
{
    Sheet sheet{.answer = {sentence(CORE_TEXT("core", "The entries are the same."))},
                .explanation = {sentence(CORE_TEXT("core", "Entries: %1 in A, %2 in B; %3 identical, %4 different."),
                                         {cell::count(comparison.entries[0]), cell::count(comparison.entries[1]),
                                          cell::count(comparison.equal), cell::count(comparison.different())})}};
    if (!comparison.first) {
        return sheet;
    }
    sheet.answer = {sentence(CORE_TEXT("core", "The entries differ, starting at entry %1."),
                             {arg::number(static_cast<std::int64_t>(*comparison.first))})};
    SheetTable table{"entries", CORE_TEXT("core", "Different entries"), {CORE_TEXT("core", "Entry"), "A", "B"}};
    for (const auto& [entry, a, b] : comparison.listed) {
        table.rows.push_back({.cells = {cell::count(entry), arg::words(a), arg::words(b)},
                              .details = {sentence("A: %1\nB: %2", {arg::words(a), arg::words(b)})}});
    }
    table.omitted = std::ranges::max(comparison.entries) - comparison.equal - table.rows.size();
    sheet.tables.push_back(std::move(table));
    return sheet;
}

Result<ComparedPair> comparePair(const PartitionDir& partition, const std::string& file, const Opened& other,
                                 const RunContext& context)
{
    const Result<std::shared_ptr<const RootState>> root = readRoot(*other.directory);
    const std::string& dir = other.partitionDir.empty() ? partition.dir : other.partitionDir;
    const Result<PartitionDir> replica = root ? glancePartition(other.directory, dir, root.value()) : root.error();
    if (!replica) {
        return replica.error();
    }
    ComparedPair pair{{partition, replica.value()}};

    // A file is compared with the opened file if that is of the same kind, and else with the file of the same name.
    const FileKind kind = parseFileName(other.file).kind;
    const std::array<std::string, 2> files = {!file.empty() && parseFileName(file).kind == kind ? file : other.file,
                                              other.file};
    if (!other.file.empty() && kind != FileKind::Log) {
        Result<Sheet> entries = entrySheet(pair.replicas, files, context);
        if (!entries) {
            return entries.error();
        }
        pair.entries = std::move(entries).value();
        return pair;
    }

    // Of each replica, the named segment is compared, or else the whole log.
    std::array<CompareInput, 2> inputs;
    for (const std::size_t side : {0U, 1U}) {
        const std::vector<Segment>& segments = pair.replicas[side].segments;
        const auto named =
            std::ranges::find(segments, files[side], [](const Segment& segment) { return segment.log.name; });
        inputs[side] = {&pair.replicas[side], named != segments.end() ? std::span(&*named, 1) : std::span(segments)};
    }
    Result<Comparison> comparison = compareLogs(inputs, context, [&pair](const Error&) { pair.readable = false; });
    if (!comparison) {
        return comparison.error();
    }
    pair.comparison = std::move(comparison).value();

    for (const std::size_t side : {0U, 1U}) {
        pair.replicas[side].segments = std::vector(inputs[side].segments.begin(), inputs[side].segments.end());
    }
    return pair;
}

Sheet compareSheet(const ComparedPair& pair, std::optional<Offset> offset, const RunContext& context)
{
    if (pair.entries) {
        return *pair.entries;
    }
    const Comparison& comparison = pair.comparison;
    Sheet sheet = compareAnswer(comparison);
    const std::optional<CompareDifference>& difference =
        comparison.divergence ? comparison.divergence : comparison.first;
    sheet.focus = offset.value_or(difference ? difference->offset : Offset{});
    sheet.nextFocus = nextDifference(comparison, sheet.focus);
    AlignedBatches(pair, *sheet.focus, context).addTo(sheet, context);
    sheet.tables.push_back(comparedEpochs(comparison));
    if (!pair.readable) {
        sheet.markIncomplete();
    }
    return sheet;
}

} // namespace core
