#pragma once
// The size and the free space of the file system that a log dir has on its broker.

#include "core/diagnosis/inventory/inventory.h"

namespace core {

/// Returns nothing for a copy of which the collector has recorded none: the disk that it lies on is not the broker's.
std::optional<FileSystem> fileSystemOf(const Case& subject, std::size_t logDir);

/// Returns the file system on which a broker would start with these files: the one that the collector has recorded, or
/// else the one that they lie on, even if they are a copy. Nothing for an archive or a mounted image.
std::optional<FileSystem> fileSystemForStartup(const Case& subject, std::size_t logDir);

/// Returns the free space below which a file system counts as full.
std::uint64_t bytesNeededToStart(const FileSystem& fileSystem);

struct ServerLogFile {
    std::string path;
    std::uint64_t bytes = 0;
};
/// Returns the case's server logs that lie on this file system of this host, each once.
std::vector<ServerLogFile> serverLogsOn(const CaseEvidence& evidence, const std::string& fileSystemId);

} // namespace core
