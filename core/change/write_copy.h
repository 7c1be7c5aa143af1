#pragma once
// A repair whose result goes into a copy, while the original is left alone.

#include <set>
#include <span>
#include <vector>

#include "core/base/run_context.h"
#include "core/change/plan.h"

namespace core {

/// Takes the steps of a plan in `copy`, a copy of `original` that copyTree() made. `original` is the plan's log dir, or
/// one partition dir of it: then steps elsewhere (root files, the directory's own name) are left out. No journal is
/// kept. Refused when the original is no longer what was planned on.
Status takeStepsInCopy(const RepairPlan& plan, const std::string& original, const std::string& copy,
                       const RunContext& context);

/// `copy` is what the plans have made of a whole log dir, for the broker to go on with. Returns a plan without steps,
/// whose journal tells later checks which offsets the copy lacks. It is empty if the copy lacks none.
RepairPlan recordOfLossInCopy(std::span<const RepairPlan> plans, const std::string& copy);

/// The files of `original` of which the plan keeps no bytes in place. A copy need not read them, and may be unable to.
std::set<std::string> filesReplacedBy(const RepairPlan& plan, const std::string& original);

/// May the result be written into `copy`? No broker is in the way of that, as the original is only read.
std::vector<PreflightLine> preflightCopy(const RepairPlan& plan, const std::string& original, const std::string& copy);

/// Without the steps that concern files outside `original`, which a copy of it does not have.
RepairPlan planForCopy(const RepairPlan& plan, const std::string& original);

} // namespace core
