#pragma once
// A replay of the local segments knows the transactions that were open in tiered storage only from the producer
// snapshot at the first of them.

#include "core/storage/segment/partition.h"

namespace core {

/// Nothing if it is missing or corrupt.
std::optional<FileContent> validSnapshotAt(const PartitionDir& replica, Offset offset);

/// Whether the snapshot at the first segment is missing or corrupt, and a transaction index lists an abort of such a
/// transaction. A rebuild would forget it.
bool onlyIndexKnowsTieredAbort(const PartitionDir& partition);

} // namespace core
