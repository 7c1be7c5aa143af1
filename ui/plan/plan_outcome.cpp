#include "ui/plan/plan_outcome.h"

#include <QCoreApplication>

#include <algorithm>

#include "ui/document/health_words.h"
#include "ui/look/words.h"
#include "ui/plan/plan_words.h"

namespace ui {

PlanCost wordCost(const core::RepairPlan& plan, const std::optional<core::Result<PlanOutcome>>& outcome)
{
    PlanCost cost{plan.lost.empty() && !plan.transactions.empty()
                      ? QCoreApplication::translate("ui::Plan", "Changes the outcome of a transaction")
                      : wordLoss(plan.lost)};
    const core::Rating rating = outcome && *outcome ? outcome->value().rating() : core::Rating::Unknown;
    if (losesRecords(plan)) {
        cost.look = Look::Loss;
    } else if (rating == core::Rating::Healthy) {
        cost.look = Look::Ok;
    } else if (plan.lost.empty()) {
        cost.loss = QCoreApplication::translate("ui::Plan", "Removes no records");
    }
    if (outcome && *outcome) {
        const auto translate = [](const core::Text& text) { return localized(text).toStdString(); };
        cost.remaining = localizedAll(core::remainingAfter(outcome->value(), translate)).join(u'\n');
        cost.remainingLook = lookOf(rating);
    } else {
        cost.remaining = outcome ? QCoreApplication::translate("ui::Plan", "The result could not be checked")
                                 : QCoreApplication::translate("ui::Plan", "Checking the result");
    }
    return cost;
}

StartWords wordOutcome(const PlanOutcome& outcome, const core::RepairPlan& plan)
{
    const core::Problem& problem = outcome.verdict.problem;
    const core::NextStartup& startup = outcome.verdict.startup;
    QStringList parts;
    if (startup.rating != core::Rating::Unknown) {
        parts.push_back(localized(startup.headline));
    }
    if (losesRecords(plan)) { // the plan says which
        parts.push_back(QCoreApplication::translate("ui::Plan", "Loses records"));
    }
    parts.push_back(wordProblem(problem));
    const Look look = lookOf(outcome.rating());
    return {losesRecords(plan) ? std::min(look, Look::Loss) : look, parts.join(QStringLiteral(" · ")),
            localizedAll(startup.rating == core::Rating::Blocked ? startup.details : problem.details)};
}

} // namespace ui
