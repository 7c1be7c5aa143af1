#pragma once
// Asks the log whether an index entry is right. When two neighbouring entries are out of order, the index alone often
// cannot tell which of them is the wrong one.

#include <functional>
#include <optional>

#include "core/storage/segment/partition.h"

namespace core {

/// The returned functions open the files on their first call, and read only batch headers. They answer false if the
/// files cannot be read. `partition` must outlive them.
std::function<bool(const OffsetEntry&)> offsetEntryConfirmation(const PartitionDir& partition, const Segment& segment);
std::function<bool(const TimeEntry&)> timeEntryConfirmation(const PartitionDir& partition, const Segment& segment);

/// Returns the position that the entry in `slot` should have, which is that of the batch that begins or ends with its
/// offset. The search relies only on the entries before it. Returns nothing if it finds no such batch.
std::optional<std::int64_t> rightPositionOf(const PartitionDir& partition, const Segment& segment,
                                            const OffsetIndexView& index, std::size_t slot);

/// Whether the entry in `slot` would describe a batch exactly, but for a single bit.
bool isOneBitOff(const PartitionDir& partition, const Segment& segment, const OffsetIndexView& index, std::size_t slot);
bool isOneBitOff(const PartitionDir& partition, const Segment& segment, const TimeIndexView& index, std::size_t slot);

} // namespace core
