#pragma once
// How things stand after a plan: what a check of the directory that it leaves finds, and what the next start makes of
// it. No widgets here.

#include <optional>
#include <vector>

#include "core/change/plan.h"
#include "core/health/check_log_dir.h"
#include "core/repair/planner/plan_outcome.h"
#include "core/report/plan/plan_stages.h"
#include "ui/document/start_words.h"

namespace ui {

using core::PlanOutcome;

/// The line above the button. Nothing is green until the outcome is known to be healthy.
struct PlanOutlook {
    QString headline = {};
    QString more = {};
    std::optional<Look> look = {};
};
PlanOutlook wordOutlook(const core::PlanStages& stages, bool loses,
                        const std::optional<core::Result<PlanOutcome>>& outcome);

} // namespace ui
