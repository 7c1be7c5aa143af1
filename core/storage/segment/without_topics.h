#pragma once
// Tells the log dir of a broker that has no topics from one whose partitions were deleted or not copied.

#include <algorithm>

#include "core/storage/segment/partition.h"

namespace core {

/// Whether a broker has run on this log dir, and its checkpoints list no partition. A broker creates the checkpoint
/// files at its first startup, so a disk that was only formatted has none.
inline bool listsNoPartitions(const RootState& root)
{
    const bool hasRun = std::ranges::any_of(root.files, [](const NamedFile& file) {
        return file.name.kind == FileKind::RecoveryPointCheckpoint && file.name.state == FileState::Live;
    });
    const auto isEmpty = [](const OffsetCheckpoint& checkpoint) {
        return checkpoint.entries.empty() && !checkpoint.fault;
    };
    return root.meta && hasRun && isEmpty(root.recoveryPoints) && isEmpty(root.highWatermarks) &&
           isEmpty(root.logStarts);
}

} // namespace core
