#pragma once
// How far the index files of the active segment count. A running broker keeps the number of their entries and the
// largest timestamp in memory, and log recovery rebuilds them. Only closing the log brings the files up to date.
// The checks and the lookup both ask here, so that they agree.

#include "core/storage/segment/partition.h"

namespace core {

/// The next startup takes the files as they are, with their zeros and their last entries.
bool loadsActiveIndexes(const PartitionDir& partition);

/// Whether the time index lacks an entry that the broker must have written, even if the log was not closed.
bool lacksDueTimeEntry(const PartitionDir& partition, const Segment& active);

/// Without its log directory, a partition shows only by a trimmed time index that it was closed.
bool looksClosed(const PartitionDir& partition, const TimeIndexView& index);

/// After a change of leader, a follower may have truncated the segment.
bool hasLeaderChangeIn(const PartitionDir& partition, const Segment& active);

} // namespace core
