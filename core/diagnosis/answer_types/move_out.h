#pragma once
// The shell command that takes some entries out of a log dir, and keeps them.

#include "core/case/commands/command.h"

namespace core {

/// Returns a command that moves these entries into a new folder beside the log dir, which no check searches
/// (isSystemDir()). `path` is how the command names the log dir.
Command moveOutCommand(const std::string& path, const std::vector<std::string>& entries);

} // namespace core
