// Each replica is searched at the offsets that the restore would give up. The segments are read again for that. The
// findings cannot tell, because the check only searches the first corrupt batch of each segment for a flipped bit.

#include "core/remedy/repair/planner/flipped_bit_refusal.h"

#include <algorithm>

#include "core/storage/damage/bit_flip.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

constexpr Offset kBeyondAnyLog{INT64_MAX};

/// Returns the base offset of the first batch in `offsets` whose CRC mismatch one flipped bit explains.
Result<std::optional<Offset>> firstBatchWithFlippedBit(const PartitionDir& partition, const OffsetSet& offsets,
                                                       const RunContext& context)
{
    const auto hasAnyOf = [&offsets](OffsetSpan wanted) {
        const auto span = std::ranges::upper_bound(offsets.spans(), wanted.from, {}, &OffsetSpan::to);
        return span != offsets.spans().end() && span->from < wanted.to;
    };

    std::optional<Offset> found;
    const auto searchBlock = [&](const WalkBlock& block) {
        for (const WalkedBatch& batch : block.batches) {
            // The CRC does not cover the base offset. A flip there is no CRC mismatch, and is corrected as a wrong
            // header.
            const Offset base = batch.header.baseOffset;
            if (!batch.crcValid() && hasAnyOf({base, base + 1}) && findBitFlip(batch)) {
                found = base;
                return false; // ends the walk
            }
        }
        return true;
    };

    for (const Segment& segment : partition.segments) {
        if (!hasAnyOf({segment.base, segment.nextBase.value_or(kBeyondAnyLog)})) {
            continue;
        }

        ASSIGN_OR_RETURN(const FileContent log, openFile(partition, segment.log.name));
        const Result<WalkSummary> walked = walkLogOnce(log, context.withoutProgress(), searchBlock);
        if (found) { // then it does not matter how the walk ended
            break;
        }
        RETURN_IF_ERROR(walked);
    }
    return found;
}

} // namespace

Result<std::optional<Error>> refusalForFlippedBit(const SurveyedPartition& surveyed, std::size_t replica,
                                                  const RunContext& context)
{
    for (std::size_t searched = 0; searched < surveyed.files.size(); ++searched) {
        std::vector<OffsetSpan> givenUp = surveyed.comparison.needs[replica].lost;
        // After a crash, no checkpoint may show the last batches. A restore removes the replica's own corrupt tail
        // without counting a loss, so that tail is searched too.
        // `comparison.end` is where the partition's log ends on the replicas together. What is missing below it is
        // either copied or in `lost`.
        if (searched == replica && surveyed.partition.replicas[replica].tail.isCorrupt()) {
            givenUp.push_back({surveyed.comparison.end, kBeyondAnyLog});
        }

        const ReplicaFiles& files = surveyed.files[searched];
        ASSIGN_OR_RETURN(const auto batch,
                         firstBatchWithFlippedBit(files.files, OffsetSet(std::move(givenUp)), context));
        if (batch) {
            return std::optional(
                makeError(Errc::Refused,
                          TR("no replica has an intact copy of the batch at offset %1, but the copy in %2 has "
                             "only one flipped bit. Repair that replica with --restore-bits to recover the batch"),
                          {*batch, arg::path(files.shown)}));
        }
    }
    return std::optional<Error>();
}

} // namespace core
