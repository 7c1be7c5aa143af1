#pragma once
// The plan of `seglens repair CASE`, for a source with `ofCase`. It blocks, and has no widgets.

#include "ui/plan/plan_work.h"

namespace ui {

/// All brokers of the input, with the partitions of the source in view.
core::Case replicasToRepair(const PlanSource& source);
/// Plans each log dir of the case, and joins the plans into one for the window to show.
core::Result<PlannedRepair> makeCasePlan(const PlanSource& source, core::RepairRequest request, core::PlanNotes& notes,
                                         const core::RunContext& context);

} // namespace ui
