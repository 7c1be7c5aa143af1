#include "core/repair/repair_rotated.h"

#include "core/segment/cleanup_policy.h"
#include "core/segment/rotated_segments.h"

namespace core {

void rejoinRotatedStep(RepairWork& work, Offset base)
{
    const PartitionDir partition = work.partition();
    requireNoSwap(partition);
    const bool isCompacted = cleanupPolicyOf(partition, work.settings()).everCompacted;
    const RejoinedSegment rejoined = orThrow(rejoinSegment(partition, base, isCompacted));
    const RotatedSegment& parts = rejoined.parts;

    const std::string log = segmentFileName(base, ".log");
    work.write(work.in(log), rejoined.log, sentence(CORE_TEXT("core", "Restore the batches from the rotated copies")),
               sentence(CORE_TEXT("core", "Log rotation took offsets %1 to %2 out of this file."),
                        {arg::offset(parts.from.value), arg::offset(parts.to.value - 1)}));

    // Once retention has deleted the segment, a copy that stayed would pass for one that is missing from the log.
    for (const std::string& copy : parts.spent) {
        work.unlink(work.in(copy), sentence(CORE_TEXT("core", "Move the file into the backup")),
                    sentence(CORE_TEXT("core", "All its batches are in %1 again."), {arg::name(log)}));
    }
}

} // namespace core
