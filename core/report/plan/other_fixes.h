#pragma once
// The part of a plan's summary that is about files instead of records: rebuilt indexes, rewritten checkpoints, removed
// leftovers. A plan can have thousands of such steps, so they share one sentence.

#include "core/report/plan/plan_summary.h"

namespace core {

/// Fills `otherFixesAction`. The replicas, corrections, copies and losses must already
/// be in the summary, because the files of their partitions are left out.
void addOtherFixes(PlanSummary& summary, std::span<const RepairPlan> plans);

} // namespace core
