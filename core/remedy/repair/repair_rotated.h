#pragma once
// Gives a segment back the batches that log rotation has moved into copies (core/storage/damage/rotated_segments.h).

#include "core/remedy/repair/repair_work.h"
#include "core/storage/damage/rotated_segments.h"

namespace core {

class RotatedRepair {
public:
    /// Looks at the partition once, for all its segments. Throws Error.
    explicit RotatedRepair(RepairWork& work);

    /// Leaves the indexes as they are, since the batches return to their positions. Throws Error.
    void rejoin(Offset base);

private:
    RepairWork& work_;
    PartitionDir partition_;
    SegmentRejoiner rejoiner_;
};

} // namespace core
