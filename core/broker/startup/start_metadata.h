#pragma once
// What a start does to the snapshots of the metadata log (start-up 2.7).

#include "core/broker/startup/start_model.h"
#include "core/format/file_name.h"

namespace core {

/// The only failure with this section is a log whose beginning no snapshot covers.
inline constexpr const char* kMetadataSection = "2.7";

inline constexpr const char* kSnapshotAheadReason =
    TR("The metadata log is behind its newest snapshot. The node keeps what the snapshot holds and "
       "continues with an empty log at offset %1.");

/// After its segments were loaded. Aborts the start when the log begins above 0 without a snapshot for what is gone.
void cleanUpMetadataSnapshots(StartModel& model, Offset logStart);

/// Whether `name` is a complete KRaft snapshot that is newer than `other`: by epoch, then by offset.
bool isNewerSnapshot(const FileName& name, const FileName& other);

/// The last step of loading: a log that is behind its newest snapshot restarts empty at the snapshot's offset.
void truncateToLatestSnapshot(StartModel& model, PartitionStart::Result& log);

} // namespace core
