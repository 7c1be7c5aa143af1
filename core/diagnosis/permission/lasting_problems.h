#pragma once
// The problems that a start neither cures nor worsens. They forbid no start, so the permission has to mention them.

#include <set>

#include "core/diagnosis/permission/judge_start.h"

namespace core {

/// Returns the Finding::logDir of each such problem, unless a start makes another one there worse.
std::set<std::size_t> logDirsWithLastingProblem(const FindingRefs& findings);

} // namespace core
