#pragma once
// The topics that have filled a broker's disk, and would do so again.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// For a log dir that was full. Nothing if other files have filled it, or if its large topics have a size limit.
std::optional<Finding> checkUnlimitedTopics(const Case& subject, std::size_t logDir);

} // namespace core
