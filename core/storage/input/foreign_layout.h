#pragma once
// Data that is related to Kafka but is not a log dir, recognised by file names.

#include "core/base/text.h"

namespace core {

/// In ascending order of how much a file says about the folder around it.
enum class ForeignLayout : std::uint8_t {
    None,
    ApplicationLogs,
    Archive,
    RenamedFile,
    ZooKeeper,
    TieredStorage,
    Redpanda
};

ForeignLayout foreignLayoutOf(const std::string& fileName);

/// By its ending. A single compressed file such as server.log.gz is none.
bool isNamedLikeArchive(std::string_view name);

/// What `path` is and what to do next. `example` is the file that showed it.
Text describeForeignLayout(ForeignLayout layout, const std::string& path, const std::string& example);

/// Directories that file systems and archivers add, and that never hold a broker's current data.
bool isSystemDir(std::string_view name);

} // namespace core
