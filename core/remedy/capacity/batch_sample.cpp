// `seglens advise` estimates from this sample what another compression.type or a longer linger.ms would save.
// sampleBatches() picks kSampleRuns places in the partition, and finds the next valid batch at each. RunSampler reads
// on from there, and really compresses and merges the records to get their sizes.
//
// "Legacy" means the message formats v0 and v1. `decoder_.stream()` is the decompressed records of the last batch.

#include "core/remedy/capacity/batch_sample.h"

#include <algorithm>
#include <map>
#include <optional>
#include <vector>

#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"

namespace core {
namespace {

constexpr std::uint64_t kSampleRuns = 8;
constexpr std::uint64_t kMaxSampledBatch = std::uint64_t{16} << 20;
constexpr std::size_t kProducerBatchSize = 16384; // the default of batch.size

/// Adds one run of consecutive batches to the sample. Each batch is decoded and compressed with every codec. Its
/// records are also appended to an open batch of their producer, which is closed when a producer would send it.
class RunSampler {
public:
    explicit RunSampler(BatchSample& sample)
        : sample_(sample)
    {
    }

    /// Reads from `pos` until the budget is used or a batch is corrupt. Returns the position after the run.
    std::uint64_t read(Bytes log, std::uint64_t pos, std::uint64_t budget, const RunContext& context)
    {
        for (std::uint64_t used = 0; used < budget && !context.stopRequested();) {
            const std::optional<BatchHeader> header = wholeEntryAt(log, pos);
            if (!header || header->size > kMaxSampledBatch ||
                computeBatchCrc(log.subspan(pos, header->size), header->magic) != header->crc) {
                break;
            }
            add(log, *header);
            used += std::max<std::uint64_t>({header->size, decoder_.stream().size(), 512}); // a codec's setup costs too
            pos = header->end();
        }
        for (auto& [producer, merged] : open_) {
            flush(merged);
        }
        return pos;
    }

private:
    /// The batch that a lingering producer is filling.
    struct Merged {
        BatchHeader first = {}; // of the first real batch that went into it
        std::vector<std::byte> records = {};
        std::int32_t count = 0;
    };

    /// The bytes of a batch besides its records. Formats v0 and v1 have no batch header, but put compressed messages
    /// into a wrapper message.
    static std::int64_t overheadWith(CodecId codec, const BatchHeader& header)
    {
        constexpr std::int64_t kWrapperBytesV0 = 26;
        constexpr std::int64_t kWrapperBytesV1 = 34;
        if (!header.isLegacy()) {
            return std::int64_t{kMinBatchBytesV2};
        }
        if (codec == CodecId::None) {
            return 0;
        }
        return header.magic == 0 ? kWrapperBytesV0 : kWrapperBytesV1;
    }

    static std::int64_t sizeWith(CodecId codec, const BatchHeader& header, Bytes records)
    {
        return overheadWith(codec, header) + std::ssize(compress(codec, header.magic, records));
    }

    void add(Bytes log, const BatchHeader& header)
    {
        std::int64_t keyed = 0;
        const DecodeOutcome decoded = decoder_.decode(log, header, [&](const Record& record) {
            keyed += record.key ? 1 : 0;
            return true;
        });
        if (decoded.state != DecodeOutcome::State::Whole) {
            return;
        }

        // Control batches and empty ones keep their size, whatever the codec.
        const auto size = static_cast<std::int64_t>(header.size);
        const bool data = !header.isControl() && decoded.records > 0;
        ++sample_.batches;
        sample_.storedBytes += size;
        sample_.records += data ? decoded.records : 0;
        sample_.keyedRecords += data ? keyed : 0;
        sample_.legacyBatches += header.isLegacy() ? 1 : 0;
        for (std::size_t i = 0; i < kSampledCodecs.size(); ++i) {
            const bool same = kSampledCodecs[i] == header.codec();
            sample_.recompressed[i] += data && !same ? sizeWith(kSampledCodecs[i], header, decoder_.stream()) : size;
        }

        // merge() writes records of format v2, so legacy batches keep their size too.
        if (data && !header.isLegacy()) {
            merge(header);
        } else { // a transaction marker ends its producer's batch
            flush(open_[header.producerId]);
            ++sample_.mergedBatches;
            sample_.mergedBytes += size;
        }
    }

    void merge(const BatchHeader& header)
    {
        Merged& merged = open_[header.producerId];
        const Bytes stream = decoder_.stream();
        const std::int64_t waited = header.maxTimestamp - merged.first.baseTimestamp;
        // Timestamps stand in for the time that the producer waited. A batch without one, or with an earlier one, is
        // not merged.
        const bool isWithinLinger = waited >= 0 && waited <= kSampledLingerMs && header.maxTimestamp.value >= 0;
        const bool fits = merged.records.size() + stream.size() <= kProducerBatchSize;
        if (!isWithinLinger || !fits || header.codec() != merged.first.codec()) {
            flush(merged);
        }
        if (merged.count == 0) {
            merged.first = header;
        }

        // A record's timestamp and offset are relative to its batch, so its start is written again.
        RecordReader reader(stream, header);
        while (const Record* const record = reader.next()) {
            ByteCursor old(stream.subspan(record->pos, record->length));
            old.readVarint();  // length
            old.read(1);       // attributes
            old.readVarlong(); // timestamp delta
            old.readVarint();  // offset delta

            std::vector<std::byte> start(1); // attributes, then the new deltas
            appendVarlong(start, record->timestamp - merged.first.baseTimestamp);
            appendVarint(start, merged.count++);
            const Bytes rest = *old.read(old.left());
            appendVarint(merged.records, static_cast<std::int32_t>(start.size() + rest.size()));
            merged.records.insert(merged.records.end(), start.begin(), start.end());
            merged.records.insert(merged.records.end(), rest.begin(), rest.end());
        }
    }

    void flush(Merged& merged)
    {
        if (merged.count > 0) {
            ++sample_.mergedBatches;
            const bool isUnchanged = merged.count == merged.first.count; // no other batch has joined the first
            sample_.mergedBytes += isUnchanged ? static_cast<std::int64_t>(merged.first.size)
                                               : sizeWith(merged.first.codec(), merged.first, merged.records);
        }
        merged = {};
    }

    BatchSample& sample_;
    BatchDecoder decoder_{kMaxSampledBatch};
    std::map<std::int64_t, Merged> open_; // by producer id
};

} // namespace

Status sampleBatches(const PartitionDir& partition, std::uint64_t budgetBytes, const RunContext& context,
                     BatchSample& sample)
{
    // Run number N begins at the first batch after N / kSampleRuns of the partition's bytes, or after the run before.
    const std::uint64_t total = partition.logBytes();
    std::uint64_t start = 0; // of the segment, within the partition
    std::uint64_t run = 0;
    for (const Segment& segment : partition.segments) {
        for (std::uint64_t pos = 0; run < kSampleRuns && total * run / kSampleRuns < start + segment.log.size; ++run) {
            ASSIGN_OR_RETURN(const FileContent log, openFile(partition, segment.log.name));

            pos = std::min(log.size(), std::max(pos, total * run / kSampleRuns - start));
            EntryChecksums checksums(log, context);
            // `pos` can be in the middle of a batch. The limit bounds how far the search goes, how many bytes it
            // checksums in vain, and the size of the batch that it accepts.
            const FoundBatch found =
                BatchFinder(log, checksums, context)
                    .find(pos, std::min(log.size(), pos + kMaxSampledBatch), {kMaxSampledBatch, kMaxSampledBatch});
            if (found.state == FoundBatch::State::Found) {
                pos = RunSampler(sample).read(log.bytes(), static_cast<std::uint64_t>(found.header.pos.value),
                                              budgetBytes / kSampleRuns, context);
            }
        }
        start += segment.log.size;
    }
    return Done{};
}

} // namespace core
