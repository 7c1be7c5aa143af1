#include "core/storage/input/empty_disk.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"
#include "core/storage/input/foreign_layout.h"

namespace core {

namespace {

/// Kafka writes these into the root of a log dir, but they say nothing about its node or its partitions.
bool isTraceOfLogDir(const DirEntry& entry)
{
    return entry.name == kCleanShutdownFile || entry.name == kBootstrapFile;
}

bool mayHoldLogDirContents(const DirEntry& entry)
{
    if (entry.kind != EntryKind::File) {
        return !isSystemDir(entry.name);
    }
    if (isTraceOfLogDir(entry) || entry.name == kLockFile) {
        return false;
    }

    const FileName name = parseFileName(entry.name);
    if (isRootFile(name.kind)) {
        return name.state == FileState::Live; // Kafka does not read the .tmp file of an interrupted write
    }
    const bool isOfPartition = name.base || name.kind == FileKind::LeaderEpochCheckpoint ||
                               name.kind == FileKind::PartitionMetadata || name.kind == FileKind::QuorumState;
    return isOfPartition || isNamedLikeArchive(entry.name);
}

/// The backups are those that the steps of Seglens 0.6 made.
bool isRemainderOfEmptying(const DirEntry& entry)
{
    const bool isOwnBackup = entry.name.starts_with("old-metadata") && entry.name.ends_with(".backup");
    return entry.name.starts_with('.') || entry.name == kLostAndFoundDir || isOwnBackup;
}

} // namespace

bool lacksLogDirContents(const std::vector<DirEntry>& entries)
{
    return std::ranges::none_of(entries, mayHoldLogDirContents);
}

bool looksLikeEmptiedDisk(const std::vector<DirEntry>& entries)
{
    return lacksLogDirContents(entries) &&
           (std::ranges::all_of(entries, isRemainderOfEmptying) || std::ranges::any_of(entries, isTraceOfLogDir));
}

} // namespace core
