#pragma once
// On the broker's own host there is no manifest, but this machine can tell the same about the origin (origin.h).

#include "core/case/origin.h"

namespace core {

/// Adds the user and the paths of the settings and server logs, if the log dir at `path` is one of `origin.logDirs`
/// itself and no copy. Returns whether it is.
bool addFactsOfThisHost(Origin& origin, const Case& subject, const std::string& path);

} // namespace core
