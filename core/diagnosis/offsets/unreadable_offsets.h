#pragma once
// The offsets in bytes that the disk fails to read.

#include "core/diagnosis/offsets/account.h"
#include "core/diagnosis/offsets/offset_tally.h"
#include "core/storage/segment/walk.h"

namespace core {

/// Whether the segment can reach beyond all checkpoints, so that only its size and its indexes show how far.
bool hasUncheckpointedEnd(const PartitionDir& partition, const Segment& segment);

/// Those between the valid batches around `range`. At the end of the log they reach as far as a checkpoint, an
/// index or a producer snapshot shows, so there may be more.
OffsetSpan offsetsOfUnreadable(const DamagedRange& range, const PartitionDir& partition, const Segment& segment);

/// Returns the state of offsets that have bytes, but no valid batch: Unreadable or Corrupt.
OffsetState stateOfInvalidBytes(OffsetSpan offsets, const OffsetTally& tally);

} // namespace core
