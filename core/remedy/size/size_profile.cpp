// The segments are walked in order, and each batch is decoded once. Its records go into tallies of a fixed size: the
// size classes, the top keys and a sample of JSON fields. Which records count as large is known only at the end, so the
// tallies that depend on it are kept for each size class.

#include "core/remedy/size/size_profile.h"

#include <algorithm>
#include <map>

#include "core/records/statistics/distinct.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// The most size classes at the top whose records are still few and far larger than the rest.
std::optional<LargeRecords> findLargeRecords(const SizeClasses& classes)
{
    constexpr std::uint64_t kAtMostOneRecordIn = 20;
    constexpr std::uint64_t kAtLeastOneByteIn = 10;
    constexpr std::uint64_t kTimesLarger = 4;

    const RecordTally all = classes.sum();
    for (std::size_t from = 1; from < kSizeClasses; ++from) {
        const RecordTally large = classes.sum(from);
        const RecordTally others = classes.sum(0, from);
        const RecordTally& smallestLarge = classes.tallies[from];

        const bool areFew = large.records * kAtMostOneRecordIn <= all.records;
        const bool standOut = smallestLarge.averageBytes() >= kTimesLarger * others.averageBytes();
        const bool matter = large.bytes * kAtLeastOneByteIn >= all.bytes;
        if (smallestLarge.records > 0 && areFew && standOut && matter) {
            return LargeRecords{.fromClass = from, .tally = large, .others = others};
        }
    }
    return std::nullopt;
}

std::uint64_t usedIndexBytes(const PartitionDir& partition, const Segment& segment)
{
    const SegmentGlance glance = glanceSegment(partition, segment);
    return glance.offsetEntries * kOffsetEntryBytes + glance.timeEntries * kTimeEntryBytes +
           glance.txnEntries * kTxnEntryBytes;
}

class SizeCounter {
public:
    SizeCounter(Offset logStart, TimestampMs expiredBefore)
        : logStart_(logStart)
        , expiredBefore_(expiredBefore)
    {
    }

    /// `context` gets the progress within this segment.
    void addSegment(const PartitionDir& partition, const Segment& segment, const RunContext& context)
    {
        profile_.parts.indexes += usedIndexBytes(partition, segment);
        profile_.segments.emplace_back();

        std::uint64_t readBytes = 0;
        if (const Result<FileContent> log = openFile(partition, segment.log.name)) {
            const auto addBlock = [&](const WalkBlock& block) {
                for (const WalkedBatch& batch : block.batches) {
                    if (context.stopRequested()) {
                        return false;
                    }
                    if (batch.crcValid() && addBatch(log.value().bytes(), batch.header)) {
                        readBytes += batch.header.size;
                    }
                }
                context.report(readBytes, segment.log.size);
                return true;
            };
            const Result<WalkSummary> walked = walkLog(log.value(), {}, context.withoutProgress(), addBlock);
            if (walked && segment.isActive()) {
                profile_.activeSegmentEnd = {walked.value().maxTimestamp, walked.value().nextOffset};
            }
        }

        // A running broker can have appended since the files were listed.
        const std::uint64_t segmentBytes = std::max(segment.log.size, readBytes);
        profile_.logBytes += segmentBytes;
        profile_.parts.unreadable += segmentBytes - readBytes;
        profile_.segments.back().isComplete = readBytes == segmentBytes;
    }

    SizeProfile finish() &&
    {
        profile_.large = findLargeRecords(profile_.records);
        if (profile_.large) {
            profile_.large->largestField = fields_.largestField(profile_.large->fromClass);
        }

        const auto recordBytes = static_cast<double>(profile_.records.sum().bytes);
        profile_.connectKeySchemaBytes = static_cast<std::uint64_t>(recordBytes * keyFields_.connectSchemaShare());
        profile_.connectValueSchemaBytes = static_cast<std::uint64_t>(recordBytes * fields_.connectSchemaShare());

        // The count is an estimate for many keys, and can then exceed the number of records.
        profile_.distinctKeys = std::min(distinctKeys_.count(), profile_.keyedRecords);
        profile_.isKeyCountExact = distinctKeys_.exact();
        profile_.topKeys = topKeys_.largest(SizeProfile::kListed);
        profile_.areTopKeysExact = topKeys_.isExact();

        if (!bytesByCodec_.empty()) {
            profile_.mainCodec =
                std::ranges::max_element(bytesByCodec_, {}, [](const auto& entry) { return entry.second; })->first;
        }
        return std::move(profile_);
    }

private:
    /// False if none of its records can be decoded.
    bool addBatch(Bytes log, const BatchHeader& batch)
    {
        if (batch.size > profile_.largestBatchBytes) {
            profile_.largestBatchBytes = batch.size;
            profile_.largestBatch = batch.baseOffset;
            profile_.largestBatchLast = batch.lastOffset;
        }
        if (batch.isControl()) {
            profile_.parts.overhead += batch.size;
            return true;
        }

        std::uint64_t recordBytes = 0;
        const DecodeOutcome outcome = decoder_.decodeInline(log, batch, [&](const Record& record) {
            recordBytes += addRecord(record);
            return true;
        });
        if (outcome.state != DecodeOutcome::State::Whole && outcome.records == 0) {
            return false;
        }

        std::uint64_t uncompressedBytes = batch.size;
        if (batch.codec() != CodecId::None) {
            uncompressedBytes = batch.size - payloadOf(log, batch).size() + outcome.decompressedBytes;
            profile_.compressedBatchBytes += batch.size;
            bytesByCodec_[batch.codec()] += batch.size;
        }
        profile_.parts.overhead += uncompressedBytes - std::min(recordBytes, uncompressedBytes);
        profile_.dataBatchBytes += batch.size;
        ++profile_.dataBatches;
        return true;
    }

    /// Returns the size of the record.
    std::uint64_t addRecord(const Record& record)
    {
        const std::uint64_t keyBytes = record.key ? record.key->size() : 0;
        const std::uint64_t valueBytes = record.value ? record.value->size() : 0;
        const std::uint64_t bytes = contentBytesOf(record);
        profile_.parts.keys += keyBytes;
        profile_.parts.values += valueBytes;
        profile_.parts.headers += bytes - keyBytes - valueBytes;

        profile_.records.add(bytes, record.offset);
        if (record.offset >= logStart_) {
            SegmentRecords& segment = profile_.segments.back();
            ++segment.records;
            segment.expired += record.timestamp.value >= 0 && record.timestamp < expiredBefore_ ? 1U : 0U;
        }
        keepIfLargest(record, bytes);
        fields_.add(record.value.value_or(Bytes()), bytes);
        keyFields_.add(record.key.value_or(Bytes()), bytes);

        if (record.key) {
            const std::uint64_t hash = hashOf(*record.key);
            ++profile_.keyedRecords;
            distinctKeys_.add(hash);
            topKeys_.add(*record.key, hash, bytes, record.offset);
        }
        return bytes;
    }

    void keepIfLargest(const Record& record, std::uint64_t bytes)
    {
        std::vector<SizedRecord>& largest = profile_.largestRecords;
        if (largest.size() == SizeProfile::kListed) {
            if (bytes <= largest.back().bytes) {
                return;
            }
            largest.pop_back();
        }

        SizedRecord sized{.offset = record.offset, .bytes = bytes};
        if (record.key) {
            sized.key = KeptKey::of(*record.key);
        }
        largest.insert(std::ranges::upper_bound(largest, bytes, std::greater<>(), &SizedRecord::bytes), sized);
    }

    Offset logStart_;
    TimestampMs expiredBefore_;
    SizeProfile profile_;
    BatchDecoder decoder_;
    DistinctCounter distinctKeys_;
    TopKeys topKeys_;
    FieldSizes fields_;
    FieldSizes keyFields_;
    std::map<CodecId, std::uint64_t> bytesByCodec_;
};

} // namespace

Result<SizeProfile> readSizeProfile(const PartitionDir& partition, TimestampMs expiredBefore, const RunContext& context)
{
    const std::uint64_t total = partition.logBytes();
    std::uint64_t before = 0;
    RunContext inSegment = context;
    inSegment.progress = [&](std::uint64_t done, std::uint64_t) {
        context.report(std::min(before + done, total), total);
    };

    SizeCounter counter(partition.logStart().value_or(Offset{}), expiredBefore);
    for (const Segment& segment : partition.segments) {
        counter.addSegment(partition, segment, inSegment);
        if (context.stopRequested()) {
            return Error{Errc::Cancelled, "stopped"};
        }
        before += segment.log.size;
    }
    return std::move(counter).finish();
}

} // namespace core
