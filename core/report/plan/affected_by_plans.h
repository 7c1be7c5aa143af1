#pragma once
// The affected records with their states after some plans. What the plans leave as it is has StateAfter::Unchanged.

#include "core/diagnosis/offsets/affected_records.h"
#include "core/remedy/repair/planner/plan_outcome.h"
#include "core/report/plan/plan_notes.h"

namespace core {

/// Works for plans of any verb, before they are executed. It makes the checks that the caller has not: the one before
/// the plans unless `notes` has it, and the one after them if `after` is null or lacks a partition. If a check fails,
/// the list still has what the plans announce as lost.
AffectedRecords affectedByPlans(std::span<const RepairPlan> plans, const Case& subject, const PlanNotes& notes,
                                const PlanOutcome* after, const RunContext& context);

/// The check before the plans, for a caller that needs its problems too.
PlanNotes checkBeforePlans(std::span<const RepairPlan> plans, const Case& subject, const RunContext& context);

} // namespace core
