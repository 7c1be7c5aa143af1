#pragma once
// Whether the disk of a log dir has room for its broker, and what fills it.

#include "core/diagnosis/inventory/disk_use.h"

namespace core {

struct LogMatch;

/// Returns the "No space left on device" that stopped the broker's last run or took a log dir offline, or null.
const LogMatch* loggedFullDisk(const Case& subject, const Broker& broker);

struct DiskRoom {
    FileSystem fileSystem = {};
    std::uint64_t neededBytes = 0; // of free space, for a startup

    bool isFull() const { return fileSystem.freeBytes < neededBytes; }
};
/// Returns nothing if fileSystemForStartup() does.
std::optional<DiskRoom> diskRoomOf(const Case& subject, std::size_t logDir);

struct DiskContents {
    Inventory inventory = {}; // of the broker's log dirs on that file system
    DiskUse use = {};         // its `space` is known
};
/// Lists what is on the file system of diskRoomOf(). Returns nothing if only a part of the log dir is in view, since
/// the other partitions would then count as foreign files.
std::optional<DiskContents> diskContentsOf(const Case& subject, std::size_t logDir, const RunContext& context);

/// Returns a sentence that names the largest of topics, server logs and other files, or else the size of the disk.
Text largestDiskUseText(const Case& subject, std::size_t logDir, const DiskRoom& room, const RunContext& context);

} // namespace core
