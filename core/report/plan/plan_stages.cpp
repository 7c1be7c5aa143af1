// Each stage is worded by one function of StageWriter. It lists what the plan does in that stage, then what the stage
// could still do (plan_remainder.h), and from these decides whether the stage is included, possible or not needed:
//
//   correctable   stage 1 could correct it
//   elsewhere     stage 2 could copy it from a replica that is known
//   withoutCopy   stage 2 asks the user for a replica, and stage 3 could accept its loss
//
// The window numbers the stages as steps 1 to 3. Some members of the summary and the options have similar names:
//   - `summary_.copies` are the batches that the plan takes from other replicas, and `summary_.copied` the damaged
//     records that become readable by that. `options_.hasCopies` says that the user named replicas with --replica.
//   - `summary_.otherFixes` are repairs of files that bring no records back, such as a rebuilt index, and
//     `summary_.otherFiles` counts those files.
//   - `summary_.otherLosses` is what this plan loses without leaving a gap in the offsets, such as the bytes of a
//     partly written batch. `options_.otherLoss` is what a plan that accepts a loss would lose, if that is no damaged
//     range.

#include "core/report/plan/plan_stages.h"

#include <algorithm>

#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

/// Returns "17 records", as the argument of a sentence.
TextArg recordsIn(std::span<const DamagedRecords> ranges)
{
    return arg::text(recordsPhrase(countOf(ranges)));
}

Text recoversPhrase(std::span<const DamagedRecords> ranges)
{
    return sentence(CORE_TEXT("core", "Restores %1"), {recordsIn(ranges)});
}

Text notInPlanPhrase()
{
    return sentence(CORE_TEXT("core", "Not in this plan"));
}

class StageWriter {
public:
    StageWriter(const PlanSummary& summary, const StageOptions& options)
        : summary_(summary)
        , options_(options)
        , remainder_(summary)
        , lines_(summary)
    {
    }

    PlanStages write() const
    {
        return {.correct = correctStage(),
                .copy = copyStage(),
                .giveUp = giveUpStage(),
                .outlook = outlook(),
                .remedy = remedy()};
    }

private:
    using Use = PlanStage::Use;

    // Rows, for all stages.

    /// Returns the first of `rows`, as many as fit into a stage that already has `usedRows`.
    template <class Row>
    std::span<const Row> rowsThatFit(const std::vector<Row>& rows, std::size_t usedRows) const
    {
        return std::span(rows).first(std::min(rows.size(), options_.mostRows - usedRows));
    }

    /// Says how many of the `rows` of a stage are left out. Empty if they all fit.
    Text unlistedSentence(std::size_t rows) const
    {
        if (rows <= options_.mostRows) {
            return {};
        }
        const auto leftOut = static_cast<std::int64_t>(rows - options_.mostRows);
        return {{CORE_TEXT_N("core", "%n more lines are not shown."), "%n more line is not shown."}, {}, leftOut};
    }

    // Stage 1.

    PlanStage correctStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Repair using the partition's own files"))};
        listCorrections(stage);

        // Recovered records matter more than repaired files, so the result names files only if there are no records.
        if (!summary_.corrections.empty()) {
            std::vector<DamagedRecords> corrected;
            std::ranges::transform(summary_.corrections, std::back_inserter(corrected),
                                   &PlanSummary::Correction::range);
            stage.use = Use::Included;
            stage.result = recoversPhrase(corrected);
        } else if (summary_.otherFiles > 0) {
            const auto files = static_cast<std::int64_t>(summary_.otherFiles);
            stage.use = Use::Included;
            stage.result = {{CORE_TEXT_N("core", "Repairs %n files"), "Repairs %n file"}, {}, files};
        } else if (!remainder_.correctable.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
        } else if (summary_.filesFollowingLogs > 0) {
            // Without the later stage, this one may list the same files. They must not seem to have become intact.
            stage.use = Use::Included;
            stage.result = sentence(CORE_TEXT("core", "In this plan"));
            stage.lines = {
                sentence(CORE_TEXT("core", "Indexes and other files are brought in line with the repaired log."))};
        } else {
            stage.result = sentence(CORE_TEXT("core", "Nothing to correct"));
        }
        return stage;
    }

    void listCorrections(PlanStage& stage) const
    {
        for (const PlanSummary::Correction& correction : rowsThatFit(summary_.corrections, stage.lines.size())) {
            stage.lines.push_back(lines_.correctionLine(correction));
        }
        for (const Text& fix : rowsThatFit(summary_.otherFixes, stage.lines.size())) {
            stage.lines.push_back(fix);
        }

        for (const DamagedRecords& range : rowsThatFit(remainder_.correctable, stage.lines.size())) {
            stage.lines.push_back(lines_.statementAbout(range, correctionRemedy()));
        }
        stage.unlisted =
            unlistedSentence(summary_.corrections.size() + summary_.otherFixes.size() + remainder_.correctable.size());
    }

    Text correctionRemedy() const
    {
        return sentence(summary_.hasFlippedBit
                            ? CORE_TEXT("core", "A repair with --restore-bits restores these records without any loss.")
                            : CORE_TEXT("core", "A repair with --lossless restores these records."));
    }

    // Stage 2.

    PlanStage copyStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Copy from another replica"))};
        listCopies(stage);

        // Even a plan that copies some records asks for a replica that has the others.
        // A stage has room for one remark and one command, so the first range is the example. The result counts all of
        // them.
        const std::vector<DamagedRecords> wanted = remainder_.needingAnotherReplica();
        if (!wanted.empty()) {
            askForReplica(stage, wanted.front());
        }

        if (!summary_.copied.empty()) {
            stage.use = Use::Included;
            stage.result = recoversPhrase(summary_.copied);
        } else if (!summary_.copies.empty()) {
            stage.use = Use::Included;
            stage.result = sentence(CORE_TEXT("core", "Makes the replicas agree"));
        } else if (!wanted.empty()) {
            stage.use = Use::Possible;
            stage.result = sentence(CORE_TEXT("core", "May restore %1"), {recordsIn(wanted)});
        } else if (!remainder_.elsewhere.empty() || !summary_.stillRepeating.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
        } else {
            stage.result = sentence(CORE_TEXT("core", "Not needed"));
        }
        return stage;
    }

    void listCopies(PlanStage& stage) const
    {
        for (const CopiedBatches& copy : rowsThatFit(summary_.copies, stage.lines.size())) {
            stage.lines.push_back(lines_.copyLine(copy, /*namesTarget=*/!options_.hasCopies));
        }

        for (const DamagedRecords& range : rowsThatFit(remainder_.elsewhere, stage.lines.size())) {
            const Text statement = sentence(CORE_TEXT("core", "Another replica or tiered storage has these records, "
                                                              "but this plan does not copy them."));
            stage.lines.push_back(lines_.statementAbout(range, statement));
        }
        stage.unlisted = unlistedSentence(summary_.copies.size() + remainder_.elsewhere.size());
    }

    /// Says why no replica has supplied the range, and how to fetch one if that can help.
    void askForReplica(PlanStage& stage, const DamagedRecords& range) const
    {
        if (options_.hasUnusedCopy) {
            stage.remark = sentence(CORE_TEXT("core", "Another replica is open, but this plan does not use it yet."));
            return;
        }
        if (summary_.unprovenLosses.contains(range.partition) && !options_.hasCopies) {
            stage.remark = summary_.unprovenLosses.at(range.partition);
            return;
        }
        if (remainder_.caseHasAllReplicasOf(range.partition) && !options_.hasCopies) {
            stage.remark = sentence(CORE_TEXT("core", "No broker has %1, but a backup may."),
                                    {arg::text(remainder_.offsetsOf(range))});
            return;
        }

        const auto replicas = std::ranges::count(summary_.replicas, range.partition, &PlanSummary::Replica::partition);
        const bool noOtherWasGiven = replicas == 1 && !options_.hasCopies;
        stage.remark =
            sentence(noOtherWasGiven ? CORE_TEXT("core", "No other replica was given.")
                                     : CORE_TEXT("core", "The given replicas do not have all of the records."));

        stage.command = remainder_.fetchCommand(range.partition);
        if (!stage.command.empty()) {
            stage.lines.push_back(
                sentence(CORE_TEXT("core", "To fetch %1 from %2:"),
                         {arg::path(range.partition), arg::text(remainder_.otherBrokersOf(range.partition))}));
        }
    }

    // Stage 3.

    PlanStage giveUpStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Accept the loss"))};
        if (summary_.hasLoss()) {
            describeLosses(stage);
        } else {
            describePossibleLosses(stage);
        }
        return stage;
    }

    /// Says what the plan loses.
    void describeLosses(PlanStage& stage) const
    {
        // These lines are never left out. Only ranges can be, because their total is in the title.
        stage.lines = lines_.otherLossLines();
        if (!summary_.readableLosses.empty()) { // the window puts its button behind the first line
            stage.lines.insert(
                stage.lines.begin(),
                sentence(CORE_TEXT("core", "To keep the corrupt records that are still readable, export them first.")));
        }

        stage.use = Use::Included;
        const Text discarded = discardedPhrase(summary_);
        stage.result = discarded.empty() ? sentence(CORE_TEXT("core", "In this plan"))
                                         : sentence(CORE_TEXT("core", "Discards %1"), {arg::text(discarded)});
        if (!summary_.lost.empty()) {
            listRangesToGiveUp(stage, summary_.lost);
        }
    }

    /// Says what a plan that accepts a loss would lose.
    void describePossibleLosses(PlanStage& stage) const
    {
        const std::vector<DamagedRecords> ranges = remainder_.acceptableAmong(remainder_.withoutCopy);
        if (!ranges.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
            listRangesToGiveUp(stage, ranges);
            if (const Text unproven = remainder_.unprovenSentence(); !unproven.empty()) {
                stage.lines = {unproven};
            }
        } else if (!options_.otherLoss.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
            stage.lines = {sentence(CORE_TEXT("core", "What is lost: %1"), {arg::text(options_.otherLoss)})};
        } else if (!summary_.stillRepeating.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
        } else if (!remainder_.withoutCopy.empty()) {
            // Only vanished partitions lack records. The stage cannot be offered, but "Not needed" would be untrue.
            stage.result = notInPlanPhrase();
        } else {
            stage.result = sentence(CORE_TEXT("core", "Not needed"));
        }
    }

    void listRangesToGiveUp(PlanStage& stage, const std::vector<DamagedRecords>& ranges) const
    {
        stage.title = sentence(CORE_TEXT("core", "Accept the loss of %1"), {recordsIn(ranges)});
        stage.remark = sentence(CORE_TEXT("core", "Do this only if no replica or backup has these records."));

        RangeTable table = remainder_.tableOf(ranges, options_.mostRows);
        stage.ranges = std::move(table.rows);
        stage.unlisted = std::move(table.unlisted);
    }

    // After the stages.

    Text outlook() const
    {
        if (Text stop = remainder_.stillCorruptSentence(); !stop.empty()) {
            return stop;
        }
        if (!summary_.remaining.empty()) {
            return sentence(CORE_TEXT("core", "After this plan, a replica still lacks %1."),
                            {recordsIn(summary_.remaining)});
        }
        if (!remainder_.suspected.empty()) {
            return sentence(CORE_TEXT("core", "After this plan, a replica still seems to lack %1."),
                            {recordsIn(remainder_.suspected)});
        }
        return {};
    }

    /// The remedy is for the records that outlook() names.
    Text remedy() const
    {
        const DamagedRecords* const corrupt = remainder_.firstCorruption();
        if (corrupt != nullptr && corrupt->prospect == DamagedRecords::Prospect::Correctable) {
            return correctionRemedy();
        }
        if (remainder_.withoutCopy.empty()) {
            return {};
        }

        // Discarding corrupt batches lets consumers read on. Accepting a gap changes nothing for them.
        if (corrupt != nullptr) {
            return sentence(CORE_TEXT("core", "Copy the records from another replica (step 2), or accept their loss "
                                              "(step 3)."));
        }
        return sentence(CORE_TEXT("core", "Only another replica or a backup can restore these records (step 2)."));
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    PlanRemainder remainder_;
    PlanLines lines_;
};

} // namespace

PlanStages stagesOf(const PlanSummary& summary, const StageOptions& options)
{
    return StageWriter(summary, options).write();
}

Text fileChangesSentence(std::size_t files)
{
    return {{CORE_TEXT_N("core", "%n files change."), "%n file changes."}, {}, static_cast<std::int64_t>(files)};
}

Text backupSentence(std::size_t files)
{
    return sentence(files == 1 ? CORE_TEXT("core", "It is backed up first, and the repair can be undone.")
                               : CORE_TEXT("core", "They are backed up first, and the repair can be undone."));
}

} // namespace core
