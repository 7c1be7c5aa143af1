#include "core/report/tables/stats_rows.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/text.h"
#include "core/report/tables/outlier_rows.h"
#include "core/report/text/readable.h"
#include "core/report/text/row.h"

namespace core {

namespace {

std::optional<std::int64_t> offsetOf(const Largest& largest)
{
    return largest.bytes > 0 ? std::optional(largest.offset.value) : std::nullopt;
}

std::uint64_t indexBytesOf(const PartitionDir& partition)
{
    std::uint64_t bytes = 0;
    for (const Segment& segment : partition.segments) {
        for (const std::optional<DirEntry>& entry : {segment.index, segment.timeIndex, segment.txnIndex}) {
            bytes += entry ? entry->size : 0;
        }
    }
    return bytes;
}

/// Between the first and the last timestamp; nothing when there is no time between them.
std::optional<double> secondsOf(const PartitionStats& stats)
{
    if (!stats.smallestTimestamp || !(*stats.largestTimestamp > *stats.smallestTimestamp)) {
        return std::nullopt;
    }
    return (static_cast<double>(stats.largestTimestamp->value) - static_cast<double>(stats.smallestTimestamp->value)) /
           1000;
}

/// A quotient with three decimals, or null.
std::string ratio(std::uint64_t dividend, double divisor)
{
    return divisor > 0 ? fmt::format("{:.3f}", static_cast<double>(dividend) / divisor) : std::string("null");
}

std::string perSecond(std::uint64_t amount, const std::optional<double>& seconds)
{
    return seconds ? ratio(amount, *seconds) : std::string("null");
}

void writeSizes(JsonWriter& json, const SizeStats& sizes)
{
    json.member("count", sizes.count);
    json.member("null", sizes.nulls);
    json.member("bytes", sizes.bytes);
    json.member("smallest", sizes.count > 0 ? std::optional(sizes.smallest) : std::nullopt);
    json.member("largest", sizes.count > 0 ? std::optional(sizes.largest) : std::nullopt);
    json.key("average").raw(ratio(sizes.bytes, static_cast<double>(sizes.count)));
}

void writeCodecs(JsonWriter& json, const PartitionStats& stats)
{
    json.key("codecs").beginArray();
    for (std::size_t i = 0; i < stats.byCodec.size(); ++i) {
        const CodecStats& codec = stats.byCodec[i];
        if (codec.batches == 0) {
            continue;
        }
        json.beginObject();
        json.member("codec", codecName(static_cast<CodecId>(i)));
        json.member("batches", codec.batches);
        json.member("records", codec.records);
        json.member("storedBytes", codec.storedBytes);
        json.member("bytes", codec.bytes);
        json.key("ratio").raw(ratio(codec.bytes, static_cast<double>(codec.storedBytes)));
        json.endObject();
    }
    json.endArray();
}

void writeFill(JsonWriter& json, const char* name, const IndexFill& fill)
{
    json.key(name).beginObject();
    json.member("entries", fill.entries);
    json.member("slots", fill.slots);
    json.member("capacity", fill.capacity);
    json.member("fullAtLogBytes", fill.fullAtLogBytes);
    json.endObject();
}

void writeSeries(JsonWriter& json, const char* name, const std::vector<MinMax>& series)
{
    json.key(name).beginArray();
    for (const MinMax& column : series) {
        json.beginArray();
        json.value(column.x);
        json.value(column.min);
        json.value(column.max);
        json.endArray();
    }
    json.endArray();
}

std::span<const TopList::Entry> firstOf(const TopList& list, std::uint64_t top)
{
    return std::span(list.entries())
        .first(static_cast<std::size_t>(std::min<std::uint64_t>(top, list.entries().size())));
}

void writeTop(JsonWriter& json, const char* name, const TopList& list, std::uint64_t top)
{
    json.key(name).beginArray();
    for (const TopList::Entry& entry : firstOf(list, top)) {
        json.beginObject();
        json.member("bytes", entry.bytes);
        json.member("offset", entry.offset.value);
        json.endObject();
    }
    json.endArray();
}

std::uint64_t bucketStart(std::size_t bucket)
{
    return bucket == 0 ? 0 : std::uint64_t{1} << (bucket - 1);
}

void writeHistogram(JsonWriter& json, const SizeHistogram& sizes)
{
    json.key("recordSizes").beginArray();
    for (std::size_t i = 0; i < sizes.size(); ++i) {
        if (sizes[i] > 0) {
            json.beginObject();
            json.member("from", bucketStart(i));
            json.member("below", std::max<std::uint64_t>(1, bucketStart(i + 1)));
            json.member("records", sizes[i]);
            json.endObject();
        }
    }
    json.endArray();
}

using StatsCells = std::vector<std::vector<std::string>>;

/// Appends an empty line and the table, unless it has no rows.
void addStatsTable(std::vector<std::string>& lines, std::initializer_list<const char*> titles, const StatsCells& cells)
{
    if (cells.empty()) {
        return;
    }
    std::vector<Column> columns;
    for (const char* title : titles) {
        columns.push_back({"", title, columns.empty() ? Align::Left : Align::Right});
    }
    RowFormat format(columns, OutputFormat::Text, false);
    std::vector<Row> rows(cells.size(), Row(columns.size(), OutputFormat::Text));
    for (std::size_t i = 0; i < rows.size(); ++i) {
        for (const std::string& cell : cells[i]) {
            rows[i].text(cell);
        }
        format.fit(rows[i]);
    }
    lines.emplace_back();
    format.appendHeading(lines.emplace_back());
    lines.back().pop_back(); // the line break
    for (const Row& row : rows) {
        format.append(lines.emplace_back(), row);
        lines.back().pop_back();
    }
}

std::string shortRatio(std::uint64_t dividend, std::uint64_t divisor)
{
    return divisor > 0 ? fmt::format("{:.1f}", static_cast<double>(dividend) / static_cast<double>(divisor)) : "-";
}

std::vector<std::string> statsSummary(const PartitionStats& stats, const PartitionDir& partition)
{
    std::vector<std::string> lines;
    const auto add = [&](const char* label, const std::string& value) {
        lines.push_back(fmt::format("{:12}{}", label, value));
    };
    const auto distinct = [](const auto& counter) {
        return (counter.exact() ? "" : "about ") + readableCount(counter.count());
    };
    add("size", fmt::format("{} in logs, {} in indexes, {} of keys, values and headers", readableSize(stats.logBytes),
                            readableSize(indexBytesOf(partition)), readableSize(stats.payloadBytes)));
    if (!partition.segments.empty()) {
        const auto [least, most] =
            std::ranges::minmax_element(partition.segments, {}, [](const Segment& each) { return each.log.size; });
        add("segments", fmt::format("{} ({} to {})", readableCount(stats.segments), readableSize(least->log.size),
                                    readableSize(most->log.size)));
    }
    add("batches", fmt::format("{} ({} control, {} transactional, {} empty)", readableCount(stats.batches),
                               readableCount(stats.controlBatches), readableCount(stats.transactionalBatches),
                               readableCount(stats.emptyBatches)));
    add("records",
        fmt::format("{} ({} per batch)", readableCount(stats.records), shortRatio(stats.records, stats.batches)));
    if (stats.badCrc + stats.undecodableBatches + stats.damagedBytes > 0) {
        add("corrupt",
            fmt::format("{} with a CRC mismatch, {} undecodable, {} outside batches", readableCount(stats.badCrc),
                        readableCount(stats.undecodableBatches), readableSize(stats.damagedBytes)));
    }
    if (stats.firstOffset) {
        add("offsets", fmt::format("{} to {}", stats.firstOffset->value, (*stats.nextOffset + -1).value));
    }
    if (stats.smallestTimestamp) {
        add("timestamps",
            englishTime(stats.smallestTimestamp->value) + " to " + englishTime(stats.largestTimestamp->value));
    }
    if (const std::optional<double> seconds = secondsOf(stats)) {
        add("rate", fmt::format("{} records/s, {} bytes/s", perSecond(stats.records - stats.controlRecords, seconds),
                                perSecond(stats.logBytes, seconds)));
    }
    add("distinct",
        fmt::format("keys {}, producer IDs {}", distinct(stats.distinctKeys), distinct(stats.distinctProducers)));
    return lines;
}

std::vector<std::string> sizeCells(const char* what, const SizeStats& sizes)
{
    const bool any = sizes.count > 0;
    return {what,
            readableCount(sizes.count),
            readableSize(sizes.bytes),
            readableCount(sizes.nulls),
            any ? readableCount(sizes.smallest) : "-",
            shortRatio(sizes.bytes, sizes.count),
            any ? readableCount(sizes.largest) : "-"};
}

StatsCells codecCells(const PartitionStats& stats)
{
    StatsCells cells;
    for (std::size_t i = 0; i < stats.byCodec.size(); ++i) {
        if (const CodecStats& codec = stats.byCodec[i]; codec.batches > 0) {
            cells.push_back({std::string(codecName(static_cast<CodecId>(i))), readableCount(codec.batches),
                             readableCount(codec.records), readableSize(codec.bytes), readableSize(codec.storedBytes),
                             shortRatio(codec.bytes, codec.storedBytes)});
        }
    }
    return cells;
}

/// In exact bytes, to compare with max.message.bytes.
StatsCells largestCells(const PartitionStats& stats, std::uint64_t top)
{
    const auto batches = firstOf(stats.topBatches, top);
    const auto records = firstOf(stats.topRecords, top);
    StatsCells cells(std::max(batches.size(), records.size()));
    for (std::size_t i = 0; i < cells.size(); ++i) {
        cells[i].push_back(std::to_string(i + 1));
        for (const auto& list : {batches, records}) {
            cells[i].push_back(i < list.size() ? readableCount(list[i].bytes) : "-");
            cells[i].push_back(i < list.size() ? std::to_string(list[i].offset.value) : "-");
        }
    }
    return cells;
}

StatsCells histogramCells(const SizeHistogram& sizes)
{
    StatsCells cells;
    for (std::size_t i = 0; i < sizes.size(); ++i) {
        if (sizes[i] > 0) {
            cells.push_back({readableSize(bucketStart(i + 1)), readableCount(sizes[i])});
        }
    }
    return cells;
}

} // namespace

void writeStats(JsonWriter& json, const PartitionStats& stats, const PartitionDir& partition, std::uint64_t top)
{
    const std::optional<double> seconds = secondsOf(stats);
    json.member("segments", stats.segments);
    json.member("logBytes", stats.logBytes);
    json.member("indexBytes", indexBytesOf(partition));
    json.member("damagedBytes", stats.damagedBytes);
    json.member("batches", stats.batches);
    json.member("badCrc", stats.badCrc);
    json.member("emptyBatches", stats.emptyBatches);
    json.member("controlBatches", stats.controlBatches);
    json.member("transactionalBatches", stats.transactionalBatches);
    json.member("undecodableBatches", stats.undecodableBatches);
    json.member("largestBatch", stats.largestBatch.bytes);
    json.member("largestBatchOffset", offsetOf(stats.largestBatch));
    json.member("largestRecord", stats.largestRecord.bytes);
    json.member("largestRecordOffset", offsetOf(stats.largestRecord));
    json.member("records", stats.records);
    json.member("controlRecords", stats.controlRecords);
    json.member("firstOffset", valueOf(stats.firstOffset));
    json.member("nextOffset", valueOf(stats.nextOffset));
    json.member("smallestTimestamp", valueOf(stats.smallestTimestamp));
    json.member("largestTimestamp", valueOf(stats.largestTimestamp));
    json.key("recordsPerSecond").raw(perSecond(stats.records - stats.controlRecords, seconds));
    json.key("bytesPerSecond").raw(perSecond(stats.logBytes, seconds));
    json.key("recordsPerBatch").raw(ratio(stats.records, static_cast<double>(stats.batches)));
    json.key("bytesPerBatch").raw(ratio(stats.logBytes, static_cast<double>(stats.batches)));
    json.key("keys").beginObject();
    writeSizes(json, stats.keys);
    json.member("distinct", stats.distinctKeys.count());
    json.member("distinctExact", stats.distinctKeys.exact());
    json.endObject();
    json.key("values").beginObject();
    writeSizes(json, stats.values);
    json.endObject();
    json.key("producers").beginObject();
    json.member("distinct", stats.distinctProducers.count());
    json.member("distinctExact", stats.distinctProducers.exact());
    json.endObject();
    json.key("headers").beginObject();
    json.member("count", stats.headers.count);
    json.member("bytes", stats.headers.bytes);
    json.endObject();
    json.key("batchesByMagic").beginArray();
    for (const std::uint64_t batches : stats.byMagic) {
        json.value(batches);
    }
    json.endArray();
    writeCodecs(json, stats);
    writeTop(json, "largestBatches", stats.topBatches, top);
    writeTop(json, "largestRecords", stats.topRecords, top);
    writeHistogram(json, stats.recordSizes);
    json.member("payloadBytes", stats.payloadBytes);
    json.key("payloadShare").raw(ratio(stats.payloadBytes, static_cast<double>(stats.logBytes)));
    json.key("outliers");
    writeOutliers(json, outliersOf(stats.shapes));
}

void writeDensity(JsonWriter& json, Offset segment, const IndexDensity& density)
{
    json.beginObject();
    json.member("segment", segment.value);
    json.member("interval", density.interval);
    json.member("medianSpacing", density.medianSpacing);
    json.member("p95Spacing", density.p95Spacing);
    json.member("largestSpacing", density.largestSpacing);
    writeFill(json, "offsetIndex", density.offsetFill);
    writeFill(json, "timeIndex", density.timeFill);
    writeSeries(json, "spacing", density.spacing);
    writeSeries(json, "entryOffsets", density.entryOffsets);
    writeSeries(json, "timeSteps", density.timeSteps);
    json.endObject();
}

std::vector<std::string> statsLines(const PartitionStats& stats, const PartitionDir& partition, std::uint64_t top,
                                    std::span<const std::string> rolls, std::span<const SegmentDensity> densities)
{
    std::vector<std::string> lines = statsSummary(stats, partition);
    lines.insert(lines.end(), rolls.begin(), rolls.end());
    std::ranges::copy(outlierLines(outliersOf(stats.shapes)), std::back_inserter(lines));
    if (stats.batches == 0) {
        return lines;
    }
    addStatsTable(lines, {"FIELD", "COUNT", "TOTAL", "NULL", "MIN BYTES", "AVERAGE", "MAX BYTES"},
                  {sizeCells("key", stats.keys),
                   sizeCells("value", stats.values),
                   {"header", readableCount(stats.headers.count), readableSize(stats.headers.bytes), "-", "-",
                    shortRatio(stats.headers.bytes, stats.headers.count), "-"}});
    addStatsTable(lines, {"CODEC", "BATCHES", "RECORDS", "UNCOMPRESSED", "STORED", "RATIO"}, codecCells(stats));
    addStatsTable(lines, {"LARGEST", "BATCH BYTES", "OFFSET", "RECORD BYTES", "OFFSET"}, largestCells(stats, top));
    addStatsTable(lines, {"SIZE BELOW", "RECORDS"}, histogramCells(stats.recordSizes));
    StatsCells indexes;
    for (const SegmentDensity& each : densities.first(std::min<std::size_t>(densities.size(), top))) {
        const IndexDensity& density = each.density;
        const auto spacing = [&](auto bytes) {
            return density.offsetFill.entries > 0 ? readableSize(static_cast<std::uint64_t>(bytes)) : "-";
        };
        indexes.push_back({std::to_string(each.segment.value), readableCount(density.offsetFill.entries),
                           spacing(density.medianSpacing), spacing(density.p95Spacing), spacing(density.largestSpacing),
                           readableCount(density.timeFill.entries)});
    }
    addStatsTable(lines, {"SEGMENT", "INDEX ENTRIES", "MEDIAN SPACING", "P95", "MAX", "TIME ENTRIES"}, indexes);
    if (indexes.size() < densities.size()) {
        lines.push_back(fmt::format("{} of {} segments listed; --limit lists more, --json all", indexes.size(),
                                    readableCount(densities.size())));
    }
    return lines;
}

} // namespace core
