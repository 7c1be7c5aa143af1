#pragma once
// How a shell command names several log dirs of a case. Those in archives have no path, so each gets a placeholder of
// its own. With one placeholder for all, a command that replaces one log with another would delete its own source.

#include "core/case/case.h"

namespace core {

/// Like pathInCommand(), but if the case has several log dirs, one in an archive is called NODE_7_LOG_DIR, or
/// NODE_7_LOG_DIR_2 if its node has several.
std::string distinctPathInCommand(const Case& kafkaCase, const Directory& logDir, const std::string& workingDir,
                                  const std::string& entry = {});

/// Returns "NODE_7_LOG_DIR stands for a.tar/data and ..." for those of the log dirs that are in archives, or nothing if
/// none is.
std::optional<Text> legendOfPlaceholders(const Case& kafkaCase, const std::vector<const Directory*>& logDirs);

} // namespace core
