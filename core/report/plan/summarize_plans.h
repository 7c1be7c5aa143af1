#pragma once
// Makes the PlanSummary of a repair, by comparing the account of each replica before the plans with that after them.
// The three functions differ in how much their caller already knows, or is willing to read.

#include "core/remedy/repair/planner/plan_outcome.h"
#include "core/report/plan/plan_summary.h"

namespace core {

/// Summarizes only what the plans announce as lost. This needs no check.
PlanSummary summarize(std::span<const RepairPlan> plans);

/// Summarizes from checks that the caller has made. `notes` is what the planner found out: the problems and accounts
/// before the plans, and the batches that they copy. `after` is the check after the plans, and may be null unless
/// changesRecords().
PlanSummary summarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                      const PlanOutcome* after, const RunContext& context);

/// Whether to fill PlanSummary::lossAfterRepair. That can mean reading whole partitions once more.
enum class LossAfterRepair : std::uint8_t { Skip, Predict };

/// Checks the partitions whose records change as they will be after the plans, and then summarizes. If the notes have
/// no check from before the plans, it makes that one too. Fails if a check does.
Result<PlanSummary> checkAndSummarize(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                                      const RunContext& context,
                                      LossAfterRepair lossAfterRepair = LossAfterRepair::Skip);

} // namespace core
