#pragma once
// What the next startup discards without a repair, and whether the plan ends that danger. This is the first line of a
// plan, because it is the reason to accept a smaller loss.

#include "core/remedy/repair/planner/plan_outcome.h"
#include "core/report/plan/plan_summary.h"

namespace core {

/// Returns what a startup still discards of the partitions that were endangered before the plans. `outcome` is the
/// check of those partitions after the plans. Returns nothing if that check could have missed a danger.
std::optional<AffectedRecords> startupLossIn(const PlanOutcome& outcome, const PlanNotes& notes);

/// Returns the warnings of the plans that the log recovery which they force discards intact records.
std::vector<Text> forcedRecoveryWarningsOf(std::span<const RepairPlan> plans);

/// Says how many records the next startup discards from the files as they are now. Empty if it discards none.
Text startupLossSentence(const PlanSummary& summary);

/// Returns the sentence that follows startupLossSentence(), and says whether the plan prevents that loss. Empty if
/// the plan prevents it but causes another.
Text startupLossOutcomeSentence(const PlanSummary& summary);

/// Says what a crash has destroyed, and the plans do not bring back.
std::vector<Text> destroyedEndSentences(const PlanSummary& summary);

/// "After this plan, a wrong index still puts 20 records at risk." It counts the partitions of PlanSummary::replicas,
/// whose offsets would otherwise look sound. Empty if there are none.
Text remainingRiskSentence(const PlanSummary& summary);

} // namespace core
