#include "ui/plan/plan_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>
#include <limits>

#include "core/report/plan/damage_phrases.h"
#include "core/steps/rehearsal/loss_text.h"
#include "ui/look/words.h"

namespace ui {

namespace {

using Verb = RepairRequest::Verb;

class Say {
    Q_DECLARE_TR_FUNCTIONS(ui::Plan)
};

} // namespace

QString withoutSpacesInChinese(QString text)
{
    static const QRegularExpression between(QStringLiteral(R"((?<=\p{Han}) (?=\p{Han}))"));
    return text.remove(between);
}

bool losesRecords(const core::RepairPlan& plan)
{
    // As for a startup, bytes without a complete batch are no loss to consumers.
    return !plan.transactions.empty() || std::ranges::any_of(plan.lost, [](const core::LostRange& range) {
        return range.from < range.to || range.records > 0;
    });
}

QString wordLosses(const core::RepairPlan& plan)
{
    std::vector<core::LostRange> lost = plan.lost;
    for (core::LostRange& range : lost) {
        range.dir = range.dir.empty() ? core::lastName(plan.partitionPath) : range.dir;
    }
    const core::Text text = core::lossText(lost, plan.transactions);
    return lost.empty() ? localized(text) : Say::tr("What is lost: %1").arg(localized(text));
}

QString wordOmissions(const core::RepairPlan& plan, const core::PlanSummary& summary, bool reasons)
{
    constexpr qsizetype kMostOmissions = 3; // the list of files has all
    QStringList lines;
    for (const core::PlanOmission& each : plan.omissions) {
        const bool isWarning = each.file.empty() && !each.segment;
        const bool isReason = reasons && !summary.remaining.empty() && !summary.explainedFiles.contains(each.file);
        if ((isWarning || isReason) && lines.size() < kMostOmissions) {
            lines.push_back(localized(each.why));
        }
    }
    return lines.join(u'\n');
}

QString wordPlanning(const RepairRequest& way, const QString& partition)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return Say::tr("Planning the rebuild of %1").arg(partition);
    case Verb::Salvage:
        return Say::tr("Planning the salvage of %1").arg(partition);
    default:
        return Say::tr("Planning the repair of %1").arg(partition);
    }
}

QString wordReady(const RepairRequest& way, const core::RepairPlan& plan, const QString& partition, int steps)
{
    switch (way.verb) {
    case Verb::Rebuild:
        if (losesRecords(plan)) {
            return Say::tr("Rebuilding %1 replaces the only evidence of missing records").arg(partition);
        }
        return Say::tr("Rebuild %Ln index file(s) of %1, no loss", nullptr, steps).arg(partition);
    case Verb::Recover:
        return Say::tr("Apply the broker's startup changes to %1: %Ln step(s)", nullptr, steps).arg(partition);
    case Verb::Truncate:
        return Say::tr("Truncate %1 at offset %2: %Ln step(s)", nullptr, steps)
            .arg(partition, formatOffset(way.to.value));
    case Verb::Salvage:
        return Say::tr("Salvage %1 into a copy: %Ln step(s)", nullptr, steps).arg(partition);
    case Verb::Clean:
        return Say::tr("Remove %Ln leftover file(s) from %1", nullptr, steps).arg(partition);
    case Verb::Place:
        return Say::tr("Replace %1 with the copy").arg(partition);
    default:
        return Say::tr("Repair %1: %Ln step(s)", nullptr, steps).arg(partition);
    }
}

QString wordNothing(const RepairRequest& way, const QString& partition)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return Say::tr("Nothing to rebuild in %1").arg(partition);
    default:
        return Say::tr("Nothing to change in %1").arg(partition);
    }
}

QString wordExecuting(const RepairRequest& way, const QString& partition, int steps)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return Say::tr("Rebuilding %Ln index file(s) of %1", nullptr, steps).arg(partition);
    case Verb::Salvage:
        return Say::tr("Writing a copy of %1").arg(partition);
    default:
        return Say::tr("Changing %1: %Ln step(s)", nullptr, steps).arg(partition);
    }
}

QString wordDone(const RepairRequest& way, const QString& partition, int files)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return Say::tr("%Ln file(s) of %1 were rebuilt", nullptr, files).arg(partition);
    case Verb::Salvage:
        return Say::tr("The copy of %1 was written").arg(partition);
    case Verb::Place:
        return Say::tr("The copy has replaced %1").arg(partition);
    default:
        return (files == 0 ? Say::tr("The loss in %1 was recorded")
                           : Say::tr("%Ln file(s) of %1 were changed", nullptr, files))
            .arg(partition);
    }
}

QString wordWhyNothing(const RepairRequest& way)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return Say::tr("All index files match their logs. There is nothing to rebuild.");
    case Verb::Recover:
        return Say::tr("The next startup would not change any files.");
    case Verb::Truncate:
        return Say::tr("This offset is at or past the log end offset. Nothing is removed.");
    case Verb::Salvage:
        return Say::tr("All batches are valid. There is nothing to skip.");
    case Verb::Clean:
        return Say::tr("There are no leftover files that are safe to delete.");
    default:
        return Say::tr("No changes are needed.");
    }
}

QString wordAction(const RepairRequest& way, const core::PlanSummary& summary, bool asks, int steps)
{
    const auto recordsOf = [](const std::vector<core::DamagedRecords>& ranges) {
        return localized(core::recordsPhrase(core::countOf(ranges)));
    };
    if (way.isCopy()) {
        return Say::tr("Write copy");
    }
    if (asks) {
        return summary.lost.empty() ? Say::tr("Accept the loss…")
                                    : Say::tr("Accept the loss of %1…").arg(recordsOf(summary.lost));
    }
    const std::vector<core::DamagedRecords> recovered = summary.recovered();
    return recovered.empty() ? Say::tr("Change %Ln file(s)", nullptr, steps)
                             : Say::tr("Restore %1").arg(recordsOf(recovered));
}

} // namespace ui
