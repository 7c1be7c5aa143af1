#include "core/records/statistics/partition_stats.h"

#include <algorithm>
#include <bit>
#include <functional>

#include "core/base/parallel.h"

namespace core {

namespace {

constexpr std::uint64_t kStatsChunkBytes = std::uint64_t{512} << 10;

template <class Value, class Better>
void keep(std::optional<Value>& kept, const std::optional<Value>& other, Better better)
{
    if (other && (!kept || better(*other, *kept))) {
        kept = other;
    }
}

bool liesBelow(const WalkedBatch& batch, Offset offset)
{
    return batch.header.lastOffset < offset && batch.crcValid();
}

class Collector {
public:
    Collector(Bytes log, Offset from, PartitionStats& stats)
        : log_(log)
        , from_(from)
        , stats_(stats)
    {
    }

    void add(std::span<const WalkedBatch> batches, const RunContext& context)
    {
        for (std::size_t i = 0; i < batches.size() && !context.stopRequested(); ++i) {
            if (!liesBelow(batches[i], from_)) {
 add(batches[i]);
}
        }
        if (earliest_ <= latest_) {
            keep(stats_.smallestTimestamp, std::optional(TimestampMs{earliest_}), std::less<>());
            keep(stats_.largestTimestamp, std::optional(TimestampMs{latest_}), std::greater<>());
        }
    }

private:
    void add(const WalkedBatch& batch)
    {
        const BatchHeader& header = batch.header;
        ++stats_.batches;
        stats_.badCrc += batch.crcValid() ? 0U : 1U;
        stats_.emptyBatches += header.count == 0 ? 1U : 0U;
        stats_.controlBatches += header.isControl() ? 1U : 0U;
        stats_.transactionalBatches += header.isTransactional() ? 1U : 0U;
        stats_.largestBatch.add(header.size, header.baseOffset);
        stats_.topBatches.add(header.size, header.baseOffset);
        ++stats_.byMagic[header.isLegacy() ? (header.magic == 1 ? 1 : 0) : 2];
        if (header.producerId >= 0) {
            std::array<std::byte, 8> id;
            storeBe(id.data(), header.producerId);
            stats_.distinctProducers.add(hashOf(id));
        }
        addRecords(header);
    }

    [[gnu::flatten]] void addRecords(const BatchHeader& header)
    {
        CodecStats& codec = stats_.byCodec[static_cast<std::size_t>(header.codec())];
        stats_.shapes.beginBatch();
        std::int64_t leftOut = 0;
        const auto addRecord = [&](const Record& record) __attribute__((always_inline)) {
            if (record.offset < from_) [[unlikely]] {
                ++leftOut;
            } else {
                add(record, header);
            }
            return true;
        };
        const DecodeOutcome outcome = header.isControl() ? decoder_.decode(log_, header, [](const Record&) { return true; })
                                                         : decoder_.decodeInline(log_, header, addRecord);
        const auto records = static_cast<std::uint64_t>(outcome.records - leftOut);
        stats_.records += records;
        stats_.controlRecords += header.isControl() ? records : 0;
        stats_.shapes.endBatch(header, outcome.baseOffset);
        stats_.undecodableBatches += outcome.state == DecodeOutcome::State::Whole ? 0U : 1U;
        ++codec.batches;
        codec.storedBytes += payloadOf(log_, header).size();
        codec.bytes += outcome.decompressedBytes;
        codec.records += records;
        keep(stats_.firstOffset, std::optional(std::max(outcome.baseOffset, from_)), std::less<>());
        keep(stats_.nextOffset, std::optional(header.nextOffset()), std::greater<>());
    }

    [[gnu::always_inline]] void add(const Record& record, const BatchHeader& header)
    {
        if (header.magic != 0 && record.timestamp.value != -1) {
            if (record.timestamp.value < earliest_) [[unlikely]] {
                earliest_ = record.timestamp.value;
            }
            latest_ = std::max(latest_, record.timestamp.value);
        }
        std::uint64_t bytes = (record.key ? record.key->size() : 0) + (record.value ? record.value->size() : 0);
        const std::uint64_t keyAndValue = bytes;
        stats_.shapes.add(record);
        stats_.keys.add(record.key);
        stats_.values.add(record.value);
        for (const RecordHeader& each : record.headers) {
            stats_.headers.add(each.key);
            stats_.headers.bytes += each.value ? each.value->size() : 0;
            bytes += each.key.size() + (each.value ? each.value->size() : 0);
        }
        if (bytes >= leastOfNote_) [[unlikely]] {
            addLarge(keyAndValue, bytes, record.offset);
        }
        ++stats_.recordSizes[std::min(static_cast<std::size_t>(std::bit_width(bytes)), stats_.recordSizes.size() - 1)];
        stats_.payloadBytes += bytes;
        if (record.key) {
            stats_.distinctKeys.add(hashOf(*record.key));
        }
    }

    [[gnu::noinline]] void addLarge(std::uint64_t keyAndValue, std::uint64_t withHeaders, Offset offset)
    {
        stats_.largestRecord.add(keyAndValue, offset);
        stats_.topRecords.add(withHeaders, offset);
        if (const std::vector<TopList::Entry>& top = stats_.topRecords.entries(); top.size() == TopList::kMost) {
            leastOfNote_ = std::min(top.back().bytes, stats_.largestRecord.bytes) + 1;
        }
    }

    Bytes log_;
    Offset from_;
    PartitionStats& stats_;
    BatchDecoder decoder_;
    std::uint64_t leastOfNote_ = 0; // a smaller record is not among the largest
    std::int64_t earliest_ = INT64_MAX;
    std::int64_t latest_ = INT64_MIN;
};

/// Ranges of batches with about so many bytes of log each.
std::vector<std::span<const WalkedBatch>> chunksOf(std::span<const WalkedBatch> batches)
{
    std::vector<std::span<const WalkedBatch>> chunks;
    std::size_t first = 0;
    std::uint64_t bytes = 0;
    for (std::size_t i = 0; i < batches.size(); ++i) {
        bytes += batches[i].header.size;
        if (bytes >= kStatsChunkBytes || i + 1 == batches.size()) {
            chunks.push_back(batches.subspan(first, i + 1 - first));
            first = i + 1;
            bytes = 0;
        }
    }
    return chunks;
}

Status addInParallel(PartitionStats& stats, Bytes log, Offset from, std::span<const WalkedBatch> batches, const RunContext& context)
{
    const std::vector<std::span<const WalkedBatch>> chunks = chunksOf(batches);
    return parallelOrdered<PartitionStats>(
        chunks.size(), context,
        [&](std::size_t i) {
            PartitionStats part;
            Collector(log, from, part).add(chunks[i], context);
            return part;
        },
        [&](std::size_t, const PartitionStats& part) {
            stats.merge(part);
            return true;
        });
}

} // namespace

void SizeStats::add(const std::optional<Bytes>& value)
{
    if (!value) {
        ++nulls;
        return;
    }
    const std::uint64_t size = value->size();
    if (size < smallest || size > largest || count == 0) [[unlikely]] {
        smallest = count == 0 ? size : std::min(smallest, size);
        largest = std::max(largest, size);
    }
    bytes += size;
    ++count;
}

void SizeStats::merge(const SizeStats& other)
{
    if (other.count > 0) {
        smallest = count == 0 ? other.smallest : std::min(smallest, other.smallest);
        largest = std::max(largest, other.largest);
    }
    count += other.count;
    nulls += other.nulls;
    bytes += other.bytes;
}

void TopList::insert(const Entry& entry)
{
    const auto after = std::ranges::upper_bound(entries_, entry.bytes, std::greater<>(), &Entry::bytes);
    entries_.insert(after, entry);
    if (entries_.size() > kMost) {
        entries_.pop_back();
    }
}

void TopList::merge(const TopList& other)
{
    for (const Entry& entry : other.entries_) {
        add(entry.bytes, entry.offset);
    }
}

void PartitionStats::merge(const PartitionStats& other)
{
    segments += other.segments;
    logBytes += other.logBytes;
    damagedBytes += other.damagedBytes;
    unreadableBytes += other.unreadableBytes;
    batches += other.batches;
    badCrc += other.badCrc;
    emptyBatches += other.emptyBatches;
    controlBatches += other.controlBatches;
    transactionalBatches += other.transactionalBatches;
    undecodableBatches += other.undecodableBatches;
    largestBatch.add(other.largestBatch.bytes, other.largestBatch.offset);
    largestRecord.add(other.largestRecord.bytes, other.largestRecord.offset);
    records += other.records;
    controlRecords += other.controlRecords;
    keep(firstOffset, other.firstOffset, std::less<>());
    keep(nextOffset, other.nextOffset, std::greater<>());
    keep(smallestTimestamp, other.smallestTimestamp, std::less<>());
    keep(largestTimestamp, other.largestTimestamp, std::greater<>());
    keys.merge(other.keys);
    values.merge(other.values);
    headers.merge(other.headers);
    distinctKeys.merge(other.distinctKeys);
    distinctProducers.merge(other.distinctProducers);
    shapes.merge(other.shapes);
    topBatches.merge(other.topBatches);
    topRecords.merge(other.topRecords);
    for (std::size_t i = 0; i < recordSizes.size(); ++i) {
        recordSizes[i] += other.recordSizes[i];
    }
    payloadBytes += other.payloadBytes;
    for (std::size_t i = 0; i < byMagic.size(); ++i) {
        byMagic[i] += other.byMagic[i];
    }
    for (std::size_t i = 0; i < byCodec.size(); ++i) {
        byCodec[i].batches += other.byCodec[i].batches;
        byCodec[i].storedBytes += other.byCodec[i].storedBytes;
        byCodec[i].bytes += other.byCodec[i].bytes;
        byCodec[i].records += other.byCodec[i].records;
    }
}

Result<PartitionStats> partitionStats(const PartitionDir& partition, std::span<const Segment> segments,
                                      const RunContext& context, const std::function<void(const Error&)>& failed, std::optional<Offset> from)
{
    const Offset start = from.value_or(Offset{INT64_MIN});
    std::uint64_t bytesBelowStart = 0;
    PartitionStats stats;
    std::uint64_t total = 0;
    for (const Segment& segment : segments) {
        total += segment.log.size;
    }
    for (const Segment& segment : segments) {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        if (!log) {
            failed(log.error());
            continue;
        }
        RunContext inSegment = context;
        inSegment.progress = [&](std::uint64_t done, std::uint64_t) { context.report(stats.logBytes + done, total); };
        const bool serial = threadCount(context) == 1;
        Collector collector(log.value().bytes(), start, stats);
        const Result<WalkSummary> walked = walkLog(log.value(), {}, inSegment, [&](const WalkBlock& block) {
            for (const DamagedRange& range : block.damage) {
                (range.kind == DamageKind::Unreadable ? stats.unreadableBytes : stats.damagedBytes) += range.bytes;
            }
            for (const WalkedBatch& batch : block.batches) {
                bytesBelowStart += liesBelow(batch, start) ? batch.header.size : 0;
            }
            if (serial) {
                collector.add(block.batches, context);
            }
            return serial || addInParallel(stats, log.value().bytes(), start, block.batches, context);
        });
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "stopped"};
        }
        if (!walked) {
            failed(walked.error());
            continue;
        }
        ++stats.segments;
        stats.logBytes += segment.log.size;
    }
    stats.logBytes -= std::min(bytesBelowStart, stats.logBytes);
    return stats;
}

} // namespace core
