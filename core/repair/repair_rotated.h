#pragma once
// Gives a segment back the batches that log rotation has moved into copies (core/segment/rotated_segments.h).

#include "core/repair/repair_work.h"

namespace core {

/// Leaves the indexes as they are, since the batches return to their positions. Throws Error.
void rejoinRotatedStep(RepairWork& work, Offset base);

} // namespace core
