// Each function of ActionWriter words one action, or returns one without a text if the plan does no such thing.
//
// `summary.copies` are the batches that the plan takes from other replicas, and `summary.copied` the corrupt or missing
// records that become readable by that. `summary.otherLosses` is what the plan loses without leaving a gap in the
// offsets, such as the bytes of a partly written batch.

#include "core/report/plan/plan_actions.h"

#include <algorithm>

#include "core/base/equal_span.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

/// Returns "17 records", or no figure if some of the offsets may have no record.
Text correctedRecordsPhrase(std::span<const DamagedRecords> ranges)
{
    const RecordCount count = countOf(ranges);
    return count.isExact() ? recordsPhrase(count) : sentence(TR("unreadable records"));
}

/// Says what the copies do if their offsets were neither corrupt nor missing in the target, so none is "recovered".
Text copyActionWithoutRecovery(const PlanSummary& summary)
{
    const auto appends = [&summary](const CopiedBatches& copy) {
        const PlanSummary::Replica* const target = summary.targetOf(copy);
        return target != nullptr && copy.offsets.from >= target->before.account.end();
    };
    if (std::ranges::all_of(summary.copies, appends)) {
        return sentence(TR("Append the newer records of another replica, so that the replicas agree."));
    }

    // With overlapping segments, the replacement may only delete files, although all offsets count as copied.
    const auto replaces = [&summary](const CopiedBatches& copy) {
        const PlanSummary::Replica* const target = summary.targetOf(copy);
        return target != nullptr && target->hadRecordsIn(copy.offsets);
    };
    if (std::ranges::all_of(summary.copies, replaces)) {
        return sentence(TR("Make the log match another replica by replacing the files that differ."));
    }
    return sentence(TR("Copy batches from another replica, so that the replicas agree."));
}

/// Whether the lines of the copies add up to this number of records. They do not if a log is compacted, if several
/// replicas get the same records, or if a copy is longer than the damage.
bool copiesAddUpTo(const PlanSummary& summary, RecordCount count)
{
    std::int64_t offsets = 0;
    for (const CopiedBatches& copy : summary.copies) {
        offsets += std::min(copy.offsets.size(), INT64_MAX - offsets);
    }
    return count.isExact() && offsets == count.count();
}

bool copiesRecoverOffsetsIn(const PlanSummary& summary, OffsetState state)
{
    for (const PlanSummary::Replica& target : summary.replicas) {
        for (const CopiedBatches& copy : equalSpan(summary.copies, target.partition(), &CopiedBatches::partition)) {
            if (copy.logDir == target.before.logDir && target.countRecovered(state, copy.offsets) > 0) {
                return true;
            }
        }
    }
    return false;
}

/// Returns "17 records", or "missing records" if the lines below the action would not add up to the figure.
Text copiedRecordsPhrase(const PlanSummary& summary)
{
    if (const RecordCount count = countOf(summary.copied); copiesAddUpTo(summary, count)) {
        return recordsPhrase(count);
    }

    const bool hasCorrupt = copiesRecoverOffsetsIn(summary, OffsetState::Corrupt);
    const bool hasMissing = copiesRecoverOffsetsIn(summary, OffsetState::Missing);
    if (hasCorrupt && !hasMissing) {
        return sentence(TR("corrupt records"));
    }
    if (hasMissing && !hasCorrupt) {
        return sentence(TR("missing records"));
    }
    return sentence(TR("corrupt or missing records"));
}

/// Says which records the plan loses. Those that are missing already are counted apart from those that it discards.
/// Empty if it loses no record.
Text lossOfRecordsSentence(const PlanSummary& summary)
{
    const Text discarded = discardedPhrase(summary);
    const RecordCount missing = countOf(onlyMissing(summary.lost));
    if (missing.count() == 0) {
        return discarded.empty() ? Text() : sentence(TR("Discard %1."), {discarded});
    }

    const TextArg alreadyMissing = arg::text(atMostUnlessExact(
        {{TR_N("%n records that are already missing"), "%n record that is already missing"}, {}, missing.count()},
        missing));
    if (discarded.empty()) {
        return sentence(TR("Accept the loss of %1."), {alreadyMissing});
    }
    return sentence(TR("Discard %1, and accept the loss of %2."), {discarded, alreadyMissing});
}

class ActionWriter {
public:
    ActionWriter(const PlanSummary& summary, const StageOptions& options)
        : summary_(summary)
        , options_(options)
        , lines_(summary)
    {
    }

    std::vector<PlanAction> write() const
    {
        std::vector<PlanAction> actions{correct(), copy(), useTieredStorage(), repairOtherFiles(), acceptLoss()};
        std::erase_if(actions, [](const PlanAction& action) { return action.text.empty(); });
        return actions;
    }

private:
    /// Returns the first of `rows`, and notes in the action how many are left out.
    template <class Row>
    std::span<const Row> listedRows(const std::vector<Row>& rows, PlanAction& action) const
    {
        const std::size_t listed = listedRowsOf(rows.size(), options_.mostRows);
        action.unlisted = unlistedRangesSentence(rows.size() - listed);
        return std::span(rows).first(listed);
    }

    PlanAction correct() const
    {
        if (summary_.corrections.empty()) {
            return {};
        }
        std::vector<DamagedRecords> corrected;
        std::ranges::transform(summary_.corrections, std::back_inserter(corrected), &PlanSummary::Correction::range);

        PlanAction action{.text =
                              sentence(TR("Restore %1 by correcting the files."), {correctedRecordsPhrase(corrected)})};
        for (const PlanSummary::Correction& correction : listedRows(summary_.corrections, action)) {
            action.lines.push_back(lines_.correctionLine(correction));
        }
        return action;
    }

    PlanAction copy() const
    {
        if (summary_.copies.empty()) {
            return {};
        }

        PlanAction action;
        if (summary_.copied.empty()) {
            action.text = copyActionWithoutRecovery(summary_);
        } else {
            action.text = sentence(TR("Restore %1 from another replica."), {copiedRecordsPhrase(summary_)});
        }

        for (const CopiedBatches& batches : listedRows(summary_.copies, action)) {
            action.lines.push_back(lines_.copyLine(batches, /*namesTarget=*/!options_.hasCopies));
        }
        return action;
    }

    PlanAction useTieredStorage() const
    {
        std::vector<Text> lines;
        for (const PlanSummary::Replica& replica : summary_.replicas) {
            if (const OffsetSet offsets = replica.leftToTieredStorage(); !offsets.empty()) {
                lines.push_back(sentence(TR("The broker then reads %1 of %2 from tiered storage."),
                                         {offsetsPhrase(offsets), arg::path(replica.before.name)}));
            }
        }
        if (lines.empty()) {
            return {};
        }

        PlanAction action{.text = sentence(TR("Make the local log start after the corrupt or missing data."))};
        std::ranges::copy(listedRows(lines, action), std::back_inserter(action.lines));
        return action;
    }

    /// In a plan that concerns no records, the list of files says it all.
    PlanAction repairOtherFiles() const
    {
        return {.text = summary_.replicas.empty() ? Text() : summary_.otherFixesAction};
    }

    PlanAction acceptLoss() const
    {
        if (!summary_.hasLoss()) {
            return {};
        }
        PlanAction action = lossDetailsOf(summary_, options_);
        action.text = lossOfRecordsSentence(summary_);
        if (!action.text.empty()) {
            return action;
        }

        // The plan loses no record, so all of `otherLosses` are bytes that hold no complete batch.
        if (summary_.otherLosses.empty()) {
            action.text = sentence(TR("Accept that the outcome of a transaction can change."));
        } else if (summary_.otherLosses.size() > 1) {
            action.text = sentence(TR("Discard the bytes that hold no complete batch."));
        } else {
            const LostRange& lost = summary_.otherLosses.front();
            action.text = {{TR_N("Discard %n bytes of %1 that hold no complete batch."),
                            "Discard %n byte of %1 that holds no complete batch."},
                           {arg::path(lost.dir)},
                           static_cast<std::int64_t>(lost.bytes)};
            action.lines = summary_.transactions;
        }
        return action;
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    PlanLines lines_;
};

} // namespace

std::vector<PlanAction> planActionsOf(const PlanSummary& summary, const StageOptions& options)
{
    return ActionWriter(summary, options).write();
}

PlanAction lossDetailsOf(const PlanSummary& summary, const StageOptions& options)
{
    std::vector<Text> lines = PlanLines(summary).exportLines();
    std::ranges::move(PlanLines(summary).otherLossLines(), std::back_inserter(lines));
    // Only ranges can be left out, because the table then counts their offsets.
    return {.lost = PlanRemainder(summary).tableOf(summary.lost, options.mostRows), .lines = std::move(lines)};
}

} // namespace core
