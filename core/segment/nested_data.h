#pragma once
// Directories that contain partitions instead of being one: a volume, a log dir called kafka-logs-1, a backup.

#include <optional>
#include <string>

#include "core/io/directory.h"

namespace core {

/// The first directory at or below `dir` that has a log dir's root files or contains a partition. An error means
/// that none was found, but not everything could be searched.
Result<std::optional<std::string>> findNestedLogDir(const Directory& directory, const std::string& dir);

/// Whether `dir` is or contains a log dir and is not a partition itself, whatever its name.
bool isLogDirContainer(const Directory& directory, const std::string& dir);

/// Refused unless `dir` is known to contain no partitions. Required before a directory is moved or renamed.
Status requireNoNestedData(const Directory& directory, const std::string& dir);

} // namespace core
