#include "core/storage/segment/possibly_deleted.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// Whether the broker has written log-start-offset-checkpoint since it last changed the partition's leader epochs.
bool isLogStartCheckpointCurrent(const PartitionDir& partition)
{
    const auto entryOf = [](const std::vector<NamedFile>& files, FileKind kind) -> const DirEntry* {
        const auto found = std::ranges::find_if(files, [kind](const NamedFile& file) {
            return file.name.kind == kind && file.name.state == FileState::Live;
        });
        return found != files.end() ? &found->entry : nullptr;
    };

    const RootState& root = *partition.root;
    const DirEntry* const checkpoint = entryOf(root.files, FileKind::LogStartCheckpoint);
    if (checkpoint == nullptr || root.logStarts.fault) {
        return false;
    }
    const DirEntry* const epochs = entryOf(partition.files, FileKind::LeaderEpochCheckpoint);
    return root.cleanMarker || (epochs != nullptr && epochs->mtimeMs < checkpoint->mtimeMs);
}

/// Messages of format 0 and 1 have no leader epoch, so the first entry begins where a log was upgraded to format 2.
bool followsOldFormat(const PartitionDir& partition, Offset offset)
{
    const Result<LookupResult> before = findOffset(partition, offset + -1, {.threads = 1}, {.withTruth = false});
    return before && before.value().broker && before.value().broker->batch.isLegacy();
}

} // namespace

std::optional<Offset> possiblyDeletedBelow(const PartitionDir& partition)
{
    // The metadata log starts at its oldest snapshot, and no client can delete its records.
    const std::optional<LeaderEpochCheckpoint>& epochs = partition.leaderEpochs;
    if (!epochs || epochs->fault || epochs->entries.empty() || partition.dir == kClusterMetadataDir) {
        return std::nullopt;
    }

    const Offset epochsStart = std::ranges::min(epochs->entries, {}, &EpochEntry::startOffset).startOffset;
    if (epochsStart <= partition.logStart() || isLogStartCheckpointCurrent(partition)) {
        return std::nullopt;
    }

    const bool isInsideLog = epochsStart <= glanceLogEnd(partition);
    return isInsideLog && !followsOldFormat(partition, epochsStart) ? std::optional(epochsStart) : std::nullopt;
}

} // namespace core
