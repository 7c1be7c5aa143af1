#pragma once
// Puts the partitions of a cluster whose metadata is gone into a new cluster (adoption 2).

#include "core/case/case.h"
#include "core/change/plan.h"

namespace core {

/// One plan for each log dir of `subject` that gets something. Each empty replica receives the best old one under the
/// new topic ID, with its log start offset. Refused while the check of the adoption finds an obstacle.
Result<std::vector<RepairPlan>> planAdoption(const Case& subject, std::vector<CaseInput> old,
                                             const RunContext& context);

} // namespace core
