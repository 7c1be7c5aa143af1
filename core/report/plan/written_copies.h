#pragma once
// A compacted replica is restored as a whole, so all of its offsets count as copied. But a segment that already has the
// source's content is not written, and the summary must not claim that it is.

#include "core/change/plan.h"
#include "core/report/plan/plan_notes.h"

namespace core {

/// Returns the parts of `copy` that go into segments which the plan changes. `plan` is that of the target's log dir.
/// If it changes none of them, the result is the whole copy.
std::vector<CopiedBatches> writtenPartsOf(const CopiedBatches& copy, const RepairPlan& plan);

} // namespace core
