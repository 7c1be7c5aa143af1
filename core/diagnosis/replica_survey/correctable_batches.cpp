// The corrupt bytes of a replica are those outside its runs of intact batches. Each such range is read as batches of
// magic 2, from its beginning and for as long as one of two faults explains the next batch:
//
//   - The length or the magic byte is wrong. The CRC covers neither, so it still matches the bytes up to the next run.
//   - One bit is flipped in the CRC or in the bytes under it. The difference of the checksums tells which.
//
// The survey also counts a misplaced batch as corrupt: one with a valid CRC, but a wrong base offset or leader epoch. A
// repair can correct that too, so it is accepted like the first fault, with the offsets that its header claims.
//
// Say that the batch of 50 to 59 claims 950 to 959. Then 950 to 959 are returned too. That does no harm, because the
// caller only looks at offsets that no replica has: it would take a second fault at just those offsets, on all
// replicas.
//
// A page of zeros can also end inside the base offset of a batch, which is then the last of the corrupt bytes.
//
// Messages of magic 0 and 1 have another layout and checksum. They fail both tests, and their offsets count as lost.

#include "core/diagnosis/replica_survey/correctable_batches.h"

#include <algorithm>
#include <utility>

#include "core/format/valid_batch.h"
#include "core/storage/damage/bit_flip.h"

namespace core {

namespace {

/// How many corrupt batches of one replica are tried, since the search for a flipped bit takes one step for each bit of
/// a batch. The offsets of any further ones count as lost.
constexpr std::size_t kMostCorrectionTries = 100;

/// The header of the corrupt batch at `pos`, with the size and offsets that it has once corrected. Nothing if it
/// cannot be corrected. The corrupt bytes reach up to `end`.
std::optional<BatchHeader> correctableBatchAt(Bytes log, std::uint64_t pos, std::uint64_t end)
{
    constexpr std::int8_t kMagicV2 = 2;
    const Bytes corrupt = log.subspan(pos, std::min<std::uint64_t>(end, log.size()) - pos);
    if (corrupt.size() < kMinBatchBytesV2) {
        return std::nullopt;
    }

    // readBatchHeader() would reject a wrong length or magic byte.
    BatchHeader header;
    readV2Fields(corrupt.data(), header);
    header.pos = {static_cast<std::int64_t>(pos)};
    header.magic = kMagicV2;
    header.size = kLogOverhead + static_cast<std::uint32_t>(load(corrupt.data(), v2::kBatchLength));

    // The first fault: the length cannot be trusted, so all the corrupt bytes are tried as one batch.
    const bool isOneWholeBatch = computeBatchCrc(corrupt, kMagicV2) == header.crc;
    if (isOneWholeBatch) {
        const bool lengthIsRight = header.size == corrupt.size();
        const bool magicIsRight = load(corrupt.data(), v2::kMagic) == kMagicV2;
        // If both are right, the batch is misplaced. If both are wrong, its records are intact too, but the check of a
        // log recognises a wrong length only with a right magic byte (log_damage.cpp). The offsets count as lost then,
        // so that no correction is promised that may not come.
        if (!lengthIsRight && !magicIsRight) {
            return std::nullopt;
        }
        header.size = corrupt.size();
        return header;
    }

    // The second fault: the one flipped bit is elsewhere, so the length must be right. More batches may follow.
    const bool lengthIsPossible = header.size >= kMinBatchBytesV2 && header.size <= corrupt.size();
    if (!lengthIsPossible) {
        return std::nullopt;
    }
    const std::optional<BitFlip> flip = findBitFlip({header, computeBatchCrc(corrupt.first(header.size), kMagicV2)});
    if (!flip) {
        return std::nullopt;
    }

    // If the bit is in lastOffsetDelta, the last offset that was read is wrong. The record count stands in for it.
    // In a compacted batch the count is too low, which errs on the safe side: fewer offsets are called correctable.
    const std::uint64_t deltaPos = pos + v2::kLastOffsetDelta.at;
    if (flip->byte >= deltaPos && flip->byte < deltaPos + sizeof(std::int32_t)) {
        header.lastOffset = header.baseOffset + (std::int64_t{header.count} - 1);
    }
    return header;
}

/// The valid batch with base offset 0 that ends at `end`, and begins after `pos`. Larger ones than Kafka accepts by
/// default are not looked for.
std::optional<BatchHeader> zeroedBatchBefore(Bytes log, std::uint64_t pos, std::uint64_t end)
{
    constexpr std::uint64_t kMostBatchBytes = (std::uint64_t{1} << 20) + kLogOverhead;
    if (end > log.size()) {
        return std::nullopt;
    }
    for (std::uint64_t size = kMinBatchBytesV2; size < end - pos && size <= kMostBatchBytes; ++size) {
        const std::byte* const start = log.data() + (end - size);
        if (load(start, v2::kBaseOffset) == 0 && std::cmp_equal(load(start, v2::kBatchLength), size - kLogOverhead)) {
            return validBatchAt(log, end - size);
        }
    }
    return std::nullopt;
}

class CorrectableBatchSearch {
public:
    explicit CorrectableBatchSearch(const ReplicaFiles& replica)
        : replica_(replica)
    {
    }

    OffsetSet search() &&
    {
        // The runs are in the order of the segments, so one iterator goes through them all.
        auto run = replica_.runs.begin();
        for (const Segment& segment : replica_.files.segments) {
            std::uint64_t posAfterRun = 0;
            Offset offsetAfterRun = segment.base;
            for (; run != replica_.runs.end() && run->segment == segment.base; ++run) {
                // The bytes before this run are searched. If corrected batches fill them completely, no batch is
                // missing there, and all offsets between the two runs count. Those that the batches skip are taken
                // for gaps of the cleaner, without a test of whether the log is compacted.
                if (collectBatchesIn(segment, posAfterRun, run->pos)) {
                    correctable_.push_back({offsetAfterRun, run->offsets.from});
                } else if (posAfterRun < run->pos) {
                    collectZeroedBatch(segment, posAfterRun, *run);
                }
                posAfterRun = run->pos + run->bytes;
                offsetAfterRun = run->offsets.to;
            }
            // After the last run, no later batch of the segment shows where the offsets go on. So only those of the
            // corrected batches count, and no gaps.
            collectBatchesIn(segment, posAfterRun, segment.log.size);
        }
        return OffsetSet(std::move(correctable_));
    }

private:
    /// Collects the correctable batches from `pos` on. Returns whether there are some, and they reach exactly to `end`.
    bool collectBatchesIn(const Segment& segment, std::uint64_t pos, std::uint64_t end)
    {
        if (pos >= end) {
            return false;
        }
        const Result<FileContent> log = openFile(replica_.files, segment.log.name);
        if (!log) {
            return false;
        }

        while (pos < std::min(end, log.value().size()) && tries_ < kMostCorrectionTries) {
            ++tries_;
            const std::optional<BatchHeader> batch = correctableBatchAt(log.value().bytes(), pos, end);
            if (!batch) {
                return false;
            }
            correctable_.push_back({batch->baseOffset, batch->nextOffset()});
            pos = batch->end();
        }
        return pos == end;
    }

    /// A repair lets such a batch end where the `next` run begins, unless the cleaner may have left a gap there
    /// (log_header_check.cpp). A misdirected page can have a batch that really begins at offset 0.
    void collectZeroedBatch(const Segment& segment, std::uint64_t pos, const BatchRun& next)
    {
        const bool mayHaveGaps = replica_.files.cleanerPoint.value_or(Offset{}) > segment.base;
        if (mayHaveGaps || !replica_.foreign.empty() || tries_ >= kMostCorrectionTries) {
            return;
        }
        const Result<FileContent> log = openFile(replica_.files, segment.log.name);
        const std::optional<BatchHeader> batch =
            log ? zeroedBatchBefore(log.value().bytes(), pos, next.pos) : std::nullopt;
        if (batch && !batch->isLegacy()) {
            correctable_.push_back(
                {next.offsets.from + (-1 - std::int64_t{batch->lastOffsetDelta}), next.offsets.from});
        }
    }

    const ReplicaFiles& replica_;
    std::vector<OffsetSpan> correctable_;
    std::size_t tries_ = 0;
};

} // namespace

OffsetSet correctableOffsetsOf(const ReplicaFiles& replica)
{
    return CorrectableBatchSearch(replica).search();
}

} // namespace core
