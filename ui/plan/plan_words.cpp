#include "ui/plan/plan_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <limits>

#include "core/advice/loss_text.h"
#include "ui/look/words.h"

namespace ui {

namespace {

using Verb = RepairRequest::Verb;

class Say {
    Q_DECLARE_TR_FUNCTIONS(ui::Plan)
};

} // namespace

WayWords wordWay(const RepairRequest& way)
{
    switch (way.verb) {
    case Verb::Rebuild:
        return {Say::tr("Rebuild index files"),
                Say::tr("Rebuilds them from the logs, as the broker's log recovery would. In place, with undo.")};
    case Verb::Findings:
        if (way.acceptLoss) {
            return {Say::tr("Repair and accept the loss"),
                    Say::tr("Removes the corrupt bytes and keeps every valid batch. In place, with undo.")};
        }
        if (way.restoreBits) {
            return {Say::tr("Restore the flipped bit"), Say::tr("One bit explains the CRC mismatch. The plan states "
                                                                "the chance of a false match. In place, with undo.")};
        }
        return way.lossless
                   ? WayWords{Say::tr("Apply all lossless repairs"),
                              Say::tr("Only repairs that need no input and lose no records. In place, with undo.")}
                   : WayWords{way.ids.size() != 1 ? Say::tr("Repair all findings") : Say::tr("Repair this finding"),
                              Say::tr("Applies the repair for each finding as one change. In place, with undo.")};
    case Verb::Recover:
        return {Say::tr("Same as the broker"),
                Say::tr("What the broker does at its next startup, without starting it. In place, with undo.")};
    case Verb::Truncate:
        return {Say::tr("Truncate at offset %1").arg(formatOffset(way.to.value)),
                Say::tr("Removes all records from that offset on, as a follower does. In place, with undo.")};
    case Verb::Salvage:
        return {Say::tr("Salvage into a copy"), Say::tr("Skips only the corrupt bytes, keeps all later batches and "
                                                        "rebuilds dependent files. The original is unchanged.")};
    case Verb::Clean:
        return {Say::tr("Remove leftover files"),
                Say::tr("Files that no broker reads any more. They are kept in the backup.")};
    case Verb::Place:
        return {Say::tr("Replace the original with the copy"),
                Say::tr("The original is moved into the backup and the copy takes its name. Undo reverses this.")};
    default:
        return {};
    }
}

QString wordLoss(const std::vector<core::LostRange>& lost)
{
    std::int64_t offsets = 0;
    std::uint64_t bytes = 0;
    std::vector<core::LostRange> joined; // a cut log goes on in the segments behind it
    for (const core::LostRange& range : lost) {
        bytes += range.bytes;
        if (range.to <= range.from) {
            continue;
        }
        offsets += range.to.value - range.from.value;
        if (!joined.empty() && joined.back().to == range.from) {
            joined.back().to = range.to;
        } else {
            joined.push_back(range);
        }
    }
    if (joined.empty()) {
        return bytes == 0 ? Say::tr("No data loss")
                          : Say::tr("Loses %1 containing no complete batch").arg(formatBytes(bytes));
    }
    if (joined.size() == 1) {
        const core::LostRange& range = joined.front();
        return offsets == 1 ? Say::tr("Loses offset %1").arg(formatOffset(range.from.value))
                            : Say::tr("Loses offsets %1 to %2")
                                  .arg(formatOffset(range.from.value), formatOffset(range.to.value - 1));
    }
    const int ranges = pluralCount(joined.size());
    return Say::tr("Loses %1 offsets in %Ln range(s)", nullptr, ranges).arg(formatCount(offsets));
}

bool losesRecords(const core::RepairPlan& plan)
{
    // As for a startup, bytes without a complete batch are no loss to consumers.
    return !plan.transactions.empty() ||
           std::ranges::any_of(plan.lost, [](const core::LostRange& range) { return range.from < range.to; });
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

QString wordReady(const RepairRequest& way, const QString& partition, int steps)
{
    switch (way.verb) {
    case Verb::Rebuild:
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
        return Say::tr("%Ln file(s) of %1 were changed", nullptr, files).arg(partition);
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

QString wordPromise(const RepairRequest& way, const QString& loss)
{
    if (way.verb == Verb::Rebuild) {
        return Say::tr("The logs are not modified. Nothing is written until you choose Execute.");
    }
    //: what a plan loses, and that it only is a plan
    return Say::tr("%1. Nothing is written until you choose Execute.").arg(loss);
}

} // namespace ui
