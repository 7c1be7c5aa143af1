#pragma once
// Gives files or directories the names back that Kafka has extended to set them aside.

#include <string>
#include <vector>

#include "core/case/commands/command.h"

namespace core {

/// Cuts each name at its last dot: "t-0.ID-stray" becomes "t-0", and "0.log.deleted" becomes "0.log". `names` must be
/// all entries of `folder` that have this `ending`. `mv` is that program with its options.
Command renameBackCommand(const std::string& mv, const std::string& folder, const std::string& ending,
                          const std::vector<std::string>& names);

} // namespace core
