#pragma once
// Gives plans what their journals are to remember (core/change/repair_memory.h).

#include "core/diagnosis/offsets/affected_records.h"
#include "core/report/plan/plan_notes.h"

namespace core {

/// Sets RepairPlan::memory. `affected` is the list of affectedByPlans().
void rememberInPlans(std::span<RepairPlan> plans, const AffectedRecords& affected, const Case& subject,
                     const PlanNotes& notes, const RunContext& context);

/// The same for plans that were made without a check, and each rebuild indexes of one partition of the same log dir.
void rememberInRebuilds(std::span<RepairPlan> plans, const Case& subject, const RunContext& context);

/// rememberInRebuilds() checks each wrong index, and a segment that the user names most likely has one. If that check
/// comes before the plan, its summary spares the rebuild a pass of its own.
void summarizeNamedSegments(const PartitionDir& partition, const RebuildRequest& request, const RunContext& context);

} // namespace core
