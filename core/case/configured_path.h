#pragma once
// A log dir that lies on this disk at a path that its broker's settings name is the original, and no copy.

#include "core/case/case.h"

namespace core {

/// Looks at the broker's server.properties, and at the settings that it printed in its server log.
bool isAtConfiguredPath(const Case& subject, std::size_t logDir);

} // namespace core
