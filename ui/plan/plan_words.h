#pragma once
// What the plan page says of a way out, before it is taken and afterwards.

#include <QString>

#include <vector>

#include "core/start/lost_range.h"
#include "ui/document/repair_request.h"

namespace ui {

/// A way as its card says it.
struct WayWords {
    QString title;
    QString sentence;
};
WayWords wordWay(const RepairRequest& way);

/// "Loses offsets 377 to 818"; without ranges "Loses nothing".
QString wordLoss(const std::vector<core::LostRange>& lost);
/// The plan removes records, or changes the outcome of a transaction.
bool losesRecords(const core::RepairPlan& plan);
/// Every loss with its partition, in whole sentences. Empty if there is none.
QString wordLosses(const core::RepairPlan& plan);

/// Headlines of the page.
QString wordPlanning(const RepairRequest& way, const QString& partition);
QString wordReady(const RepairRequest& way, const QString& partition, int steps);
QString wordNothing(const RepairRequest& way, const QString& partition);
QString wordExecuting(const RepairRequest& way, const QString& partition, int steps);
QString wordDone(const RepairRequest& way, const QString& partition, int files);
/// The sentence of a page without steps.
QString wordWhyNothing(const RepairRequest& way);
/// Below the headline of a plan that can be carried out.
QString wordPromise(const RepairRequest& way, const QString& loss);

} // namespace ui
