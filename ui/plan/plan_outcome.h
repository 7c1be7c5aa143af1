#pragma once
// How things stand after a plan: what a check of the directory that it leaves finds, and what the next start makes of
// it. No widgets here.

#include <optional>
#include <vector>

#include "core/change/plan.h"
#include "core/health/check_log_dir.h"
#include "core/repair/plan_outcome.h"
#include "ui/document/start_words.h"

namespace ui {

using core::PlanOutcome;

/// What a plan removes and what it leaves broken. Nothing is green until the outcome is known to be healthy.
struct PlanCost {
    QString loss = {};
    std::optional<Look> look = {};
    QString remaining = {};
    std::optional<Look> remainingLook = {};
};
PlanCost wordCost(const core::RepairPlan& plan, const std::optional<core::Result<PlanOutcome>>& outcome);

/// "Starts · Loses records · No problems found"; details: the findings that stay.
StartWords wordOutcome(const PlanOutcome& outcome, const core::RepairPlan& plan);

} // namespace ui
