#pragma once
// A disk that was emptied is seldom quite empty. The shell's * spares .lock and .kafka_cleanshutdown, and removing
// what a wrong format wrote leaves bootstrap.checkpoint. Kafka takes such a folder for a new log dir all the same.

#include <vector>

#include "core/io/directory.h"

namespace core {

/// Tells whether a folder has no meta.properties, no offset checkpoint and no file of a partition, and nothing that
/// could contain those, such as a subfolder or an archive. That also holds for most folders that never were a log dir.
bool lacksLogDirContents(const std::vector<DirEntry>& entries);

/// The same for a folder that has nothing visible, or has some file that only a log dir has.
bool looksLikeEmptiedDisk(const std::vector<DirEntry>& entries);

} // namespace core
