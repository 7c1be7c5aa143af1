#pragma once
// Which files of a partition dir are the replica's log when it is compared with others. Usually these are the .log
// files that the broker reads. But an interrupted compaction or a renamed file must not hide records from the
// comparison, or they would be called lost although this replica has them.

#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

/// Returns the partition dir as if its renamed .log files had their names back, and an interrupted segment swap were
/// over. The swap is rolled back while its original segments are there, and completed otherwise. Nothing is written:
/// `entry.name` of each file stays its name on disk, and only `name` says what it counts as. Files that do not count
/// are left out. A restore makes the directory match this (settle_files.h).
///
/// The .swap files of a running broker stay, because it is swapping them in just now. Its replica cannot be surveyed.
PartitionDir comparableLogOf(PartitionDir files, const Settings& settings, bool wasRunning);

/// Returns the partition dir as if its rotated segments were restored (core/storage/damage/rotated_segments.h), on an
/// overlay of its log dir. A running broker's stay as they are. No restore may change the replica before they really
/// are.
PartitionDir withRotatedSegmentsRejoined(PartitionDir files, const Settings& settings);

} // namespace core
