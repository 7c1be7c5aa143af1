#pragma once
// The end of a segment that can hide no record.

#include "core/storage/segment/walk.h"

namespace core {

/// Nothing but zeros, as in a preallocated file. Another ZeroTail begins with the remains of a batch.
inline bool isTailOfZeros(const DamagedRange& range)
{
    return range.kind == DamageKind::ZeroTail && range.zeroBytes == range.bytes;
}

} // namespace core
