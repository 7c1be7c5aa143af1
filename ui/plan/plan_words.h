#pragma once
// What the plan page says of a request, before it is carried out and afterwards.

#include <QString>

#include <vector>

#include "core/report/plan/plan_summary.h"
#include "ui/document/repair_request.h"

namespace ui {

/// A translation has spaces around a name, which are wrong where Chinese words take its place.
QString withoutSpacesInChinese(QString text);

/// The plan removes records, or changes the outcome of a transaction.
bool losesRecords(const core::RepairPlan& plan);
/// Every loss with its partition, in whole sentences. Empty if there is none.
QString wordLosses(const core::RepairPlan& plan);
/// What the plan warns of. With `reasons`, also why it leaves records unreadable.
QString wordOmissions(const core::RepairPlan& plan, const core::PlanSummary& summary, bool reasons);

/// Headlines of the page.
QString wordPlanning(const RepairRequest& way, const QString& partition);
QString wordReady(const RepairRequest& way, const core::RepairPlan& plan, const QString& partition, int steps);
QString wordNothing(const RepairRequest& way, const QString& partition);
QString wordExecuting(const RepairRequest& way, const QString& partition, int steps);
QString wordDone(const RepairRequest& way, const QString& partition, int files);
/// The sentence of a page without steps.
QString wordWhyNothing(const RepairRequest& way);
/// On the button that carries a plan out. It ends in dots if a question follows.
QString wordAction(const RepairRequest& way, const core::PlanSummary& summary, bool asks, int steps);

} // namespace ui
