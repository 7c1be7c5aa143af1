#pragma once
// A leftover file with offsets that the broker itself has deleted since is no sign that records are missing.

#include "core/storage/segment/partition.h"

namespace core {

/// By the checkpoint of the log start, and by the leader epochs, which the broker trims when it deletes records.
bool isBelowKnownLogStart(const PartitionDir& partition, Offset offset);

/// Returns the base offset of the next segment. Its index counts too, since its .log file may not have arrived.
std::optional<Offset> baseAfterSegment(const PartitionDir& partition, Offset base);

/// Whether all of the segment with this base offset lies below the known log start.
bool isOfExpiredSegment(const PartitionDir& partition, Offset base);

} // namespace core
