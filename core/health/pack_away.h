#pragma once
// The shell command that takes some entries out of a log dir and keeps them in a backup.

#include <string>
#include <vector>

#include "core/commands/command.h"

namespace core {

class Directory;

/// Returns a command that packs these entries into a new file in the log dir, and then removes them. `path` is how the
/// command names the log dir, not yet quoted. `logDir` is null if its files are not at hand.
///
/// Kafka ignores a file that it does not know, whereas an unknown directory stops it. A directory beside the log dir
/// could be on another disk, and the next check would read it as a further node.
Command packAwayCommand(const Directory* logDir, const std::string& path, const std::vector<std::string>& entries);

} // namespace core
