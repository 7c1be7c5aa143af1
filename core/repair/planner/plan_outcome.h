#pragma once
// What is still wrong after a plan. A plan that removes no bytes may still leave records unreadable.

#include <algorithm>
#include <map>
#include <string>

#include "core/change/plan.h"
#include "core/health/assessment.h"

namespace core {

struct PlanOutcome {
    Verdict verdict;
    std::map<std::string, std::int64_t> problems = {}; // by partition dir; "" for the root files
    std::optional<Offset> offset = {};                 // of the worst problem
    std::vector<Finding> remaining = {};               // the problems, worst first
    std::vector<ReplicaAccount> accounts = {};

    Rating rating() const { return std::min(verdict.problem.rating, verdict.startup.rating); }
};

/// Applies the plan in memory to the log dir in view, checks the partition dirs `dirs` (empty: all) and predicts the
/// next startup.
Result<PlanOutcome> planOutcome(const RepairPlan& plan, const Case& subject, const std::vector<std::string>& dirs,
                                const AssessOptions& options, const RunContext& context);

/// The same for the plans of planCaseRepair(), and for all that is in view.
Result<PlanOutcome> planOutcome(std::span<const RepairPlan> plans, const Case& subject, const AssessOptions& options,
                                const RunContext& context);

/// The worst remaining problem, and a startup that fails or loses records. Empty if there is neither.
std::vector<Text> remainingAfter(const PlanOutcome& outcome, const Translate& translate = inEnglish);

} // namespace core
