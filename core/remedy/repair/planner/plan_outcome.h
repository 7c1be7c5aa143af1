#pragma once
// Tells what is still wrong after a plan, before the plan is executed. The plan is applied in memory, and the result is
// checked like any other case. This is needed because a plan that removes no bytes may still leave records unreadable.

#include <algorithm>
#include <map>
#include <string>

#include "core/change/plan.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// The result of checking the files as they will be after a plan.
struct PlanOutcome {
    Verdict verdict;
    std::map<std::string, std::int64_t> problems = {}; // how many there are, by partition dir; "" for the root files
    std::optional<Offset> offset = {};                 // where the worst problem is, if it is in a .log file
    std::vector<Finding> remaining = {};               // the problems, worst first
    std::vector<ReplicaAccount> accounts = {};         // what becomes of the offsets of each replica

    /// Returns the worse of two ratings: that of the files, and that of the next startup.
    /// Rating is ordered worst first, with Unknown last.
    Rating rating() const { return std::min(verdict.problem.rating, verdict.startup.rating); }
};

/// Applies the plan in memory to the log dir in view, checks the partition dirs `dirs` (empty: all) and predicts the
/// next startup. `dirs` are named as before the plan.
Result<PlanOutcome> planOutcome(const RepairPlan& plan, const Case& subject, const std::vector<std::string>& dirs,
                                const AssessOptions& options, const RunContext& context);

/// Does the same for plans that each change one log dir, as those of planCaseRepair() do, and checks all that is in
/// view.
Result<PlanOutcome> planOutcome(std::span<const RepairPlan> plans, const Case& subject, const AssessOptions& options,
                                const RunContext& context);

/// Returns a line for the worst remaining problem, and one for a startup that fails or loses records. The result is
/// empty if there is neither. Without `countsDiscard`, it does not say how many records the startup loses.
std::vector<Text> remainingAfter(const PlanOutcome& outcome, const Translate& translate = inEnglish,
                                 bool countsDiscard = true);

} // namespace core
