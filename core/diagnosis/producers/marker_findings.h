#pragma once
// The finding about transaction markers in corrupt or missing bytes.

#include "core/diagnosis/check_support/check_context.h"

namespace core {

/// A snapshot, a transaction index or the high watermark tells of offsets at or after `end`.
bool isKnownBeyond(const PartitionDir& partition, Offset end);

/// Reads the log again, so call it only if a transaction was open where offsets are missing.
void reportLostMarkers(CheckContext& context, const RunContext& run);

} // namespace core
