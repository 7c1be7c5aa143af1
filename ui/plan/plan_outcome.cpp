#include "ui/plan/plan_outcome.h"

#include <QCoreApplication>

#include "ui/document/health_words.h"
#include "ui/look/words.h"

namespace ui {

PlanOutlook wordOutlook(const core::PlanStages& stages, bool loses,
                        const std::optional<core::Result<PlanOutcome>>& outcome)
{
    const bool known = outcome && *outcome;
    const bool blocked = known && outcome->value().verdict.startup.rating == core::Rating::Blocked;
    if (!stages.outlook.empty() && !blocked) {
        return {localized(stages.outlook), localized(stages.remedy), Look::Loss};
    }
    if (!known) {
        return {{},
                outcome ? QCoreApplication::translate("ui::Plan", "The result could not be checked")
                        : QCoreApplication::translate("ui::Plan", "Checking the result")};
    }
    const auto translate = [](const core::Text& text) { return localized(text).toStdString(); };
    if (QStringList left = localizedAll(core::remainingAfter(outcome->value(), translate)); !left.isEmpty()) {
        const QString first = left.takeFirst();
        return {first, left.join(u' '), lookOf(outcome->value().rating())};
    }
    if (loses) {
        return {QCoreApplication::translate("ui::Plan", "This plan loses records."),
                QCoreApplication::translate("ui::Plan", "No other problem remains afterwards."), Look::Loss};
    }
    return {QCoreApplication::translate("ui::Plan", "After this plan, the check finds no problem."),
            {},
            lookOf(outcome->value().verdict.problem.rating)};
}

} // namespace ui
