// The statistics of one partition as facts and tables (statisticsAnswer), and two tables that other sheets use too:
// the most frequent keys, and the density of the indexes.

#include <algorithm>
#include <fmt/format.h>
#include <unordered_map>

#include "core/report/analyses/answers.h"
#include "core/report/command_output/info_rows.h"
#include "core/report/command_output/stats_rows.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

/// Each bin holds the records from half a power of two up to that power.
SheetTable histogramTable(const PartitionStats& stats)
{
    SheetTable table{"sizes",
                     TR("Sizes"),
                     {TR("At least"), TR("Less than"), TR("Records"), TR("Share")},
                     sentence(TR("Key, value and headers, uncompressed."))};
    for (std::size_t bin = 0; bin < stats.recordSizes.size(); ++bin) {
        if (const std::uint64_t records = stats.recordSizes[bin]; records > 0) {
            const std::uint64_t limit = std::uint64_t{1} << bin;
            table.add({{arg::fileSize(limit / 2), arg::fileSize(limit), cell::count(records),
                        cell::share(records, stats.records - stats.controlRecords)}});
        }
    }
    return table;
}

SheetTable largestTable(const char* id, const char* title, const TopList& list, std::uint64_t total, std::uint64_t top)
{
    SheetTable table{id, title, {TR("Offset"), TR("Bytes"), TR("Share")}};
    for (const TopList::Entry& entry :
         std::span(list.entries()).first(std::min<std::uint64_t>(top, list.entries().size()))) {
        table.add({{cell::offset(entry.offset), cell::count(entry.bytes), cell::share(entry.bytes, total)},
                   SheetPlace{entry.offset}});
    }
    return table;
}

SheetTable partTable(const PartitionStats& stats)
{
    SheetTable table{"parts",
                     TR("Parts of records"),
                     {TR("Part"), TR("Count"), TR("Size"), "null", TR("Min bytes"), TR("Average"), TR("Max bytes")}};
    // `exact`: the smallest and largest size and the number of nulls are shown, which they are not for headers.
    const auto add = [&table](const char* title, const SizeStats& sizes, bool exact) {
        const auto bound = [&](std::uint64_t bytes) {
            return exact && sizes.count > 0 ? cell::count(bytes) : SheetCell();
        };
        table.add({{sentence(title), cell::count(sizes.count), arg::fileSize(sizes.bytes),
                    exact ? cell::count(sizes.nulls) : SheetCell(), bound(sizes.smallest),
                    cell::ratio(sizes.bytes, sizes.count), bound(sizes.largest)}});
    };
    add(TR("Keys"), stats.keys, true);
    add(TR("Values"), stats.values, true);
    add(TR("Headers"), stats.headers, false);
    return table;
}

std::vector<SheetFact> statisticsFacts(const PartitionDir& partition, const PartitionStats& stats)
{
    std::vector<SheetFact> facts;
    const auto add = [&facts](const char* label, const char* pattern, TextArgs args) {
        facts.push_back({sentence(label), sentence(pattern, std::move(args))});
    };

    if (stats.badCrc + stats.undecodableBatches + stats.damagedBytes > 0) {
        add(TR("Corrupt batches"), TR("%1 with a CRC mismatch, %2 undecodable, %3 outside batches"),
            {cell::count(stats.badCrc), cell::count(stats.undecodableBatches), arg::fileSize(stats.damagedBytes)});
    }
    if (stats.unreadableBytes > 0) {
        add(TR("Unreadable batches"), "%1", {arg::fileSize(stats.unreadableBytes)});
    }
    if (stats.firstOffset) {
        add(TR("Offsets"), TR("%1 to %2"), {*stats.firstOffset, *stats.nextOffset + -1});
    }
    if (stats.smallestTimestamp) {
        add(TR("Timestamps"), TR("%1 to %2"), {*stats.smallestTimestamp, *stats.largestTimestamp});
    }
    if (const std::optional<double> seconds = secondsOf(stats)) {
        const auto rate = [&](std::uint64_t amount) {
            return arg::words(fmt::format("{:.3f}", static_cast<double>(amount) / *seconds));
        };
        add(TR("Rate"), TR("%1 records/s, %2 bytes/s"),
            {rate(stats.records - stats.controlRecords), rate(stats.logBytes)});
    }

    add(TR("Batches"), TR("%1 (%2 control, %3 transactional, %4 empty)"),
        {cell::count(stats.batches), cell::count(stats.controlBatches), cell::count(stats.transactionalBatches),
         cell::count(stats.emptyBatches)});
    facts.push_back(cell::fact(TR("Records per batch"), cell::ratio(stats.records, stats.batches)));
    add(TR("Producer IDs"), stats.distinctProducers.exact() ? "%1" : TR("about %1"),
        {cell::count(stats.distinctProducers.count())});
    add(TR("Uncompressed"), TR("%1 of keys, values and headers"), {arg::fileSize(stats.payloadBytes)});
    add(TR("Index size"), "%1", {arg::fileSize(indexBytes(partition))});

    if (!partition.segments.empty()) {
        const auto [least, most] =
            std::ranges::minmax_element(partition.segments, {}, [](const Segment& each) { return each.log.size; });
        add(TR("Segments"), TR("%1 (%2 to %3)"),
            {cell::count(stats.segments), arg::fileSize(least->log.size), arg::fileSize(most->log.size)});
    }
    return facts;
}

SheetTable codecTable(const PartitionStats& stats)
{
    SheetTable table{
        "codecs",
        TR("Codecs"),
        {TR("Codec"), TR("Batches"), TR("Records"), TR("Uncompressed"), TR("On disk"), TR("Compressed size")}};
    for (std::size_t id = 0; id < stats.byCodec.size(); ++id) {
        if (const CodecStats& codec = stats.byCodec[id]; codec.batches > 0) {
            table.add({{cell::text(codecName(static_cast<CodecId>(id))), cell::count(codec.batches),
                        cell::count(codec.records), arg::fileSize(codec.bytes), arg::fileSize(codec.storedBytes),
                        cell::share(codec.storedBytes, codec.bytes)}});
        }
    }
    return table;
}

const char* deviatingPartTitle(Deviation::Of part)
{
    switch (part) {
    case Deviation::Of::Headers:
        return TR("Headers");
    case Deviation::Of::Key:
        return TR("Key");
    case Deviation::Of::Value:
        break;
    }
    return TR("Value");
}

/// One part of a batch's records whose format differs from that of most batches.
SheetRow outlierRow(const Outlier& outlier, const ShapeCounter::Example& batch, const Deviation& deviation)
{
    constexpr std::uint64_t kPerMille = 1000;
    const bool isOfHeaders = deviation.of == Deviation::Of::Headers;
    // `theirs` is the format of this batch, and `others` that of most batches. Two JSON formats would both be worded as
    // JSON, so the row says how they differ.
    const bool differsOnlyInNames =
        isOfHeaders || (deviation.theirs.kind == ShapeKind::Json && deviation.others.kind == ShapeKind::Json);
    const Text thisShape = differsOnlyInNames ? sentence(TR("different field names")) : shapeText(deviation.theirs);
    Text usualShape;
    SheetCell bytes;
    if (!isOfHeaders) {
        usualShape = shapeText(deviation.others);
        bytes = cell::count(deviation.of == Deviation::Of::Key ? batch.keyBytes : batch.valueBytes);
    }

    SheetRow row{{cell::offset(batch.first), cell::offset(batch.last), cell::knownNumber(batch.producerId),
                  sentence(deviatingPartTitle(deviation.of)), thisShape, usualShape, bytes,
                  cell::share(deviation.share, kPerMille)},
                 SheetPlace{batch.first},
                 SheetTone::Info};
    row.details = {sentence(TR("Batches in this format: %1. Their records: %2."),
                            {cell::count(outlier.batches), cell::count(outlier.records)})};
    if (outlier.producerOnlyHere) {
        row.details.push_back(
            sentence(TR("Producer %1 wrote nothing else here."), {arg::number(outlier.examples.front().producerId)}));
    }
    return row;
}

void addOutliers(Sheet& sheet, const std::vector<Outlier>& outliers, std::uint64_t limit)
{
    SheetTable table{.id = "outliers",
                     .title = TR("Outliers"),
                     .columns = {TR("First offset"), TR("Last offset"), TR("Producer"), TR("Part"), TR("This batch"),
                                 TR("Most batches"), TR("Bytes here"), TR("Majority")},
                     .needsDetails = true};
    std::uint64_t records = 0;
    for (const Outlier& outlier : outliers) {
        records += outlier.records;
        for (const ShapeCounter::Example& batch : outlier.examples) {
            for (const Deviation& deviation : outlier.deviations) {
                table.add(outlierRow(outlier, batch, deviation));
            }
        }
    }
    table.keepFirst(limit);

    if (!table.rows.empty()) {
        sheet.answer.push_back(cell::counted(
            {TR_N("%n records differ in format from the rest."), "%n record differs in format from the rest."},
            records));
        sheet.place = table.rows.front().place;
        sheet.tables.insert(sheet.tables.begin(), std::move(table));
    }
}

} // namespace

SheetTable frequentKeysTable(const PartitionDir& partition, const RunContext& context)
{
    constexpr std::uint64_t kSampleBytes = std::uint64_t{64} << 20;
    constexpr std::size_t kMaxKeys = 50'000;
    constexpr std::size_t kFrequentKeys = 100;
    struct KeyUse {
        SheetCell key = {};
        std::uint64_t records = 0;
        Offset last = {};
    };

    // Count the keys in the end of the log, until the sample is read or too many different keys are known.
    std::unordered_map<std::uint64_t, KeyUse> byHash;
    std::uint64_t records = 0;
    const auto countKey = [&](const BatchHeader& batch, const Record& record) {
        if (record.key && !batch.isControl()) {
            KeyUse& use = byHash[hashOf(*record.key)];
            if (use.records++ == 0) {
                use.key = cell::payload(record.key);
            }
            use.last = record.offset;
            ++records;
        }
        return byHash.size() < kMaxKeys;
    };
    const RangeRead read = readRecordRange(partition, {.maxBytes = kSampleBytes, .tail = true}, context, countKey);

    std::vector<const KeyUse*> uses;
    uses.reserve(byHash.size());
    for (const auto& [hash, use] : byHash) {
        uses.push_back(&use);
    }
    std::ranges::sort(uses, std::greater{}, [](const KeyUse* use) { return std::pair(use->records, use->last.value); });
    uses.resize(std::min(uses.size(), kFrequentKeys));

    SheetTable table{"keys", TR("Top keys"), {TR("Key"), TR("Records"), TR("Last offset"), TR("Share")}};
    if (!read.complete) {
        table.caption =
            sentence(TR("Counted in a sample of the log. Records in the sample: %1."), {cell::count(records)});
    }
    for (const KeyUse* use : uses) {
        table.add({{use->key, cell::count(use->records), cell::offset(use->last), cell::share(use->records, records)},
                   SheetPlace{use->last}});
    }
    return table;
}

SheetTable densityTable()
{
    return {"density",
            TR("Bytes between offset index entries"),
            {TR("Segment"), TR("Entries"), TR("Median"), TR("95th percentile"), TR("Largest"), "index.interval.bytes",
             TR("Time index entries")}};
}

SheetRow densityRow(Offset segment, const IndexDensity& density)
{
    const auto bytes = [](std::int64_t value) { return value > 0 ? arg::count(value) : SheetCell(); };
    return {{arg::number(segment.value), cell::count(density.offsetFill.entries), bytes(density.medianSpacing),
             bytes(density.p95Spacing), bytes(density.largestSpacing), bytes(density.interval),
             cell::count(density.timeFill.entries)}};
}

Sheet statisticsAnswer(const PartitionDir& partition, const PartitionStats& stats, std::uint64_t top)
{
    constexpr std::uint64_t kOutlierRows = 30;
    Sheet sheet{.facts = statisticsFacts(partition, stats)};
    sheet.answer = {
        cell::counted({TR_N("%n records take %1 in the .log files."), "%n record takes %1 in the .log files."},
                      stats.records, {arg::fileSize(stats.logBytes)})};
    if (stats.controlRecords > 0) {
        sheet.answer.push_back(cell::counted(
            {TR_N("%n of them are control records, such as transaction markers, which consumers do not receive."),
             "%n of them is a control record, such as a transaction marker, which consumers do not receive."},
            stats.controlRecords));
    }

    if (stats.batches > 0) {
        sheet.answer.push_back(
            sentence(stats.distinctKeys.exact() ? TR("Distinct keys: %1.") : TR("Distinct keys: about %1."),
                     {cell::count(stats.distinctKeys.count())}));
        sheet.tables = {
            histogramTable(stats), partTable(stats), codecTable(stats),
            largestTable("largest-records", TR("Largest records"), stats.topRecords, stats.payloadBytes, top),
            largestTable("largest-batches", TR("Largest batches"), stats.topBatches, stats.logBytes, top)};
        addOutliers(sheet, outliersOf(stats.shapes), std::max(top, kOutlierRows));
    }
    if (stats.damagedBytes + stats.unreadableBytes + stats.badCrc + stats.undecodableBatches > 0) {
        sheet.markIncomplete();
    }
    return sheet;
}

} // namespace core
