#include "core/remedy/repair/repair_rotated.h"

#include "core/storage/segment/cleanup_policy.h"

namespace core {

RotatedRepair::RotatedRepair(RepairWork& work)
    : work_(work)
    , partition_(work.partition())
    , rejoiner_(partition_, cleanupPolicyOf(partition_, work.settings()).everCompacted)
{
    requireNoSwap(partition_);
}

void RotatedRepair::rejoin(Offset base)
{
    const RejoinedSegment rejoined = orThrow(rejoiner_.rejoin(base));
    const RotatedSegment& parts = rejoined.parts;

    const std::string log = segmentFileName(base, ".log");
    work_.write(work_.in(log), rejoined.log, sentence(TR("Restore the batches from the rotated copies")),
                sentence(TR("Log rotation took offsets %1 to %2 out of this file."),
                         {parts.from, arg::offset(parts.to.value - 1)}));

    // Once retention has deleted the segment, a copy that stayed would pass for one that is missing from the log.
    for (const std::string& copy : parts.spent) {
        work_.unlink(work_.in(copy), sentence(TR("Move the file into the backup")),
                     sentence(TR("All its batches are in %1 again."), {arg::name(log)}));
    }
}

} // namespace core
