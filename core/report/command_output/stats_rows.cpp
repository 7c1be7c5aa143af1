#include "core/report/command_output/stats_rows.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/report/command_output/info_rows.h"
#include "core/report/command_output/outlier_rows.h"

namespace core {

namespace {

std::optional<std::int64_t> offsetOf(const Largest& largest)
{
    return largest.bytes > 0 ? std::optional(largest.offset.value) : std::nullopt;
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

} // namespace

std::optional<double> secondsOf(const PartitionStats& stats)
{
    if (!stats.smallestTimestamp || !(*stats.largestTimestamp > *stats.smallestTimestamp)) {
        return std::nullopt;
    }
    return (static_cast<double>(stats.largestTimestamp->value) - static_cast<double>(stats.smallestTimestamp->value)) /
           1000;
}

void writeStats(JsonWriter& json, const PartitionStats& stats, const PartitionDir& partition, std::uint64_t top)
{
    const std::optional<double> seconds = secondsOf(stats);
    json.member("segments", stats.segments);
    json.member("logBytes", stats.logBytes);
    json.member("indexBytes", indexBytes(partition));
    json.member("damagedBytes", stats.damagedBytes);
    if (stats.unreadableBytes > 0) {
        json.member("unreadableBytes", stats.unreadableBytes);
    }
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

} // namespace core
