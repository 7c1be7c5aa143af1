// Each stage is worded by one function of StageWriter. It lists what the plan does in that stage, then what the stage
// could still do, and from these decides whether the stage is included, possible or not needed. The damage that
// remains after the plan is shared out by its prospect:
//
//   Correctable   stage 1 could correct it
//   Elsewhere     stage 2 could copy it from a replica that is known
//   NoCopy        stage 2 asks the user for a replica, and stage 3 could give it up
//
// Records whose loss is only suspected count as NoCopy, and the sentences about them say that it is not proven.
//
// A stage here is one of these three parts of the text, which users see as "Step 1" to "Step 3". Some members of the
// summary and the options have similar names:
//   - `summary_.copies` are the batches that the plan takes from other replicas, and `summary_.copied` the damaged
//     records that become readable by that. `options_.hasCopies` says that the user named replicas with --replica.
//   - `summary_.otherFixes` are repairs of files that bring no records back, such as a rebuilt index, and
//     `summary_.otherFiles` counts those files.
//   - `summary_.otherLosses` is what this plan loses without leaving a gap in the offsets, such as the bytes of a
//     partly written batch. `options_.otherLoss` is what a plan that accepts a loss would lose, if that is no damaged
//     range.

#include "core/report/plan/plan_stages.h"

#include <algorithm>
#include <map>

#include "core/base/shell_word.h"
#include "core/health/replicas/replica_findings.h"
#include "core/report/plan/damage_phrases.h"

namespace core {

namespace {

/// Returns what only seems to be missing after the plan, once for each partition. PlanSummary::remaining has only what
/// is proven.
std::vector<DamagedRecords> suspectedRanges(const PlanSummary& summary)
{
    std::vector<DamagedRecords> ranges;
    std::map<std::string, OffsetSet> listedByPartition;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        OffsetSet& listed = listedByPartition[replica.partition()];
        const OffsetSet unlisted = suspectedOffsets(replica.after) - listed;
        for (const OffsetSpan& span : unlisted.spans()) {
            ranges.push_back(rangeIn(replica.after, replica.partition(), span));
        }
        listed = listed | unlisted;
    }
    return ranges;
}

bool coversSeveralPartitions(const PlanSummary& summary)
{
    const bool amongReplicas = std::ranges::any_of(summary.replicas, [&summary](const PlanSummary::Replica& replica) {
        return replica.partition() != summary.replicas.front().partition();
    });
    // A summary that was made without a check has losses, but no replicas.
    const bool amongLosses = std::ranges::any_of(summary.lost, [&summary](const DamagedRecords& range) {
        return range.partition != summary.lost.front().partition;
    });
    return amongReplicas || amongLosses;
}

/// Returns "17 records", as the argument of a sentence.
TextArg recordsIn(std::span<const DamagedRecords> ranges)
{
    return arg::text(recordsPhrase(countOf(ranges)));
}

Text recoversPhrase(std::span<const DamagedRecords> ranges)
{
    return sentence(CORE_TEXT("core", "Recovers %1"), {recordsIn(ranges)});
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
        , namesPartitions_(coversSeveralPartitions(summary))
        , suspected_(suspectedRanges(summary))
        , withoutCopy_(withProspect(summary.remaining, Prospect::NoCopy))
    {
        withoutCopy_.insert(withoutCopy_.end(), suspected_.begin(), suspected_.end());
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
    using Prospect = DamagedRecords::Prospect;
    using Use = PlanStage::Use;

    // Rows, for all stages.

    /// Returns "offsets 5 to 9", or "offsets 5 to 9 of orders-0".
    Text offsetsOf(const DamagedRecords& range) const
    {
        Text offsets = offsetsPhrase(OffsetSet({range.offsets}));
        if (!namesPartitions_) {
            return offsets;
        }
        return sentence(CORE_TEXT("core", "%1 of %2"), {arg::text(offsets), arg::path(range.partition)});
    }

    /// Returns "Offsets 5 to 9: STATEMENT", after the partition's name if there are several.
    Text lineAbout(const std::string& partition, OffsetSpan offsets, const Text& statement) const
    {
        const char* const format =
            offsets.size() == 1 ? CORE_TEXT("core", "Offset %1: %3") : CORE_TEXT("core", "Offsets %1 to %2: %3");
        Text line = sentence(
            format, {arg::offset(offsets.from.value), arg::offset(offsets.to.value - 1), arg::text(statement)});
        if (!namesPartitions_) {
            return line;
        }
        return sentence("%1 · %2", {arg::path(partition), arg::text(line)});
    }

    /// Returns the first of `rows`, as many as fit into a stage that already has `usedRows`.
    template <class Row>
    std::span<const Row> rowsThatFit(const std::vector<Row>& rows, std::size_t usedRows) const
    {
        return std::span(rows).first(std::min(rows.size(), options_.mostRows - usedRows));
    }

    /// Returns "and 5 more" for a stage that would have `rows`, or an empty text if they all fit.
    Text unlistedPhrase(std::size_t rows) const
    {
        if (rows <= options_.mostRows) {
            return {};
        }
        const auto leftOut = static_cast<std::int64_t>(rows - options_.mostRows);
        return sentence(CORE_TEXT("core", "and %1 more"), {arg::count(leftOut)});
    }

    // Stage 1.

    PlanStage correctStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Correct from the partition's own files"))};
        const std::vector<DamagedRecords> stillCorrectable = withProspect(summary_.remaining, Prospect::Correctable);
        listCorrections(stage, stillCorrectable);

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
        } else if (!stillCorrectable.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
        } else {
            stage.result = sentence(CORE_TEXT("core", "Nothing to correct"));
        }
        return stage;
    }

    void listCorrections(PlanStage& stage, const std::vector<DamagedRecords>& stillCorrectable) const
    {
        for (const auto& [range, how] : rowsThatFit(summary_.corrections, stage.lines.size())) {
            const Text statement = how.empty() ? sentence(CORE_TEXT("core", "They become readable again.")) : how;
            stage.lines.push_back(lineAbout(range.partition, range.offsets, statement));
        }
        for (const Text& fix : rowsThatFit(summary_.otherFixes, stage.lines.size())) {
            stage.lines.push_back(fix);
        }
        for (const DamagedRecords& range : rowsThatFit(stillCorrectable, stage.lines.size())) {
            const Text statement = sentence(CORE_TEXT("core", "They can be corrected, but not by this plan. "
                                                              "A flipped bit needs --restore-bits."));
            stage.lines.push_back(lineAbout(range.partition, range.offsets, statement));
        }
        stage.unlisted =
            unlistedPhrase(summary_.corrections.size() + summary_.otherFixes.size() + stillCorrectable.size());
    }

    // Stage 2.

    PlanStage copyStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Copy from another replica"))};
        const std::vector<DamagedRecords> stillElsewhere = withProspect(summary_.remaining, Prospect::Elsewhere);
        listCopies(stage, stillElsewhere);

        // Even a plan that copies some records asks for a replica that has the others.
        // A stage has room for one remark and one command, so the first range is the example. The result counts all of
        // them.
        const std::vector<DamagedRecords> wanted = rangesThatNeedAnotherReplica();
        if (!wanted.empty()) {
            askForReplica(stage, wanted.front());
        }

        if (!summary_.copies.empty()) {
            // The copied offsets need not have been corrupt or missing in the target, and then none is "recovered".
            stage.use = Use::Included;
            stage.result = summary_.copied.empty() ? sentence(CORE_TEXT("core", "Makes the replicas agree"))
                                                   : recoversPhrase(summary_.copied);
        } else if (!wanted.empty()) {
            stage.use = Use::Possible;
            stage.result = mayRecoverPhrase(countOf(wanted));
        } else if (!stillElsewhere.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
        } else {
            stage.result = sentence(CORE_TEXT("core", "Not needed"));
        }
        return stage;
    }

    void listCopies(PlanStage& stage, const std::vector<DamagedRecords>& stillElsewhere) const
    {
        // With --replica, the target is the directory that the user named. Among brokers, it can be any of them.
        const char* const format =
            options_.hasCopies ? CORE_TEXT("core", "%1 copied from %2.") : CORE_TEXT("core", "%1 from %2 to %3.");
        for (const CopiedBatches& copy : rowsThatFit(summary_.copies, stage.lines.size())) {
            const Text statement =
                sentence(format, {arg::fileSize(copy.bytes), arg::text(copy.source), arg::text(copy.target)});
            stage.lines.push_back(lineAbout(copy.partition, copy.offsets, statement));
        }
        for (const DamagedRecords& range : rowsThatFit(stillElsewhere, stage.lines.size())) {
            const Text statement = sentence(CORE_TEXT("core", "Another replica or tiered storage has them, "
                                                              "but this plan does not copy them."));
            stage.lines.push_back(lineAbout(range.partition, range.offsets, statement));
        }
        stage.unlisted = unlistedPhrase(summary_.copies.size() + stillElsewhere.size());
    }

    /// Returns the damage that has no copy at hand, whether it remains or the plan gives it up. Intact records that the
    /// plan removes need no copy.
    std::vector<DamagedRecords> rangesThatNeedAnotherReplica() const
    {
        std::vector<DamagedRecords> ranges = withoutCopy_;
        std::ranges::copy_if(summary_.lost, std::back_inserter(ranges),
                             [](const DamagedRecords& range) { return isDamage(range.state); });
        return ranges;
    }

    Text mayRecoverPhrase(RecordCount count) const
    {
        // "The other 17" continues the "Recovers 5 records" of stage 1, and has no room for "up to".
        if (!summary_.corrections.empty() && count.onlyRecords) {
            return sentence(CORE_TEXT("core", "May recover the other %1"), {arg::count(count.offsets)});
        }
        return sentence(CORE_TEXT("core", "May recover %1"), {arg::text(recordsPhrase(count))});
    }

    /// Says why no replica has supplied the range, and how to fetch one if that can help.
    void askForReplica(PlanStage& stage, const DamagedRecords& range) const
    {
        // The window has another replica open, which the user has not chosen as a source. "One" refers to the title,
        // "Copy from another replica".
        if (options_.hasUnusedCopy) {
            stage.remark = sentence(CORE_TEXT("core", "One is open, but not in this plan."));
            return;
        }

        // `unseenBrokers` lists the brokers outside the case that have the first damaged partition, which is usually
        // that of `range`. It has no value if the assignment is unknown.
        const bool caseHasAllReplicas = summary_.unseenBrokers && summary_.unseenBrokers->empty();
        if (caseHasAllReplicas && !options_.hasCopies) {
            stage.remark =
                sentence(CORE_TEXT("core", "No broker has %1, but a backup may."), {arg::text(offsetsOf(range))});
            return;
        }

        const auto replicas = std::ranges::count(summary_.replicas, range.partition, &PlanSummary::Replica::partition);
        const bool noOtherWasGiven = replicas == 1 && !options_.hasCopies;
        stage.remark = sentence(noOtherWasGiven ? CORE_TEXT("core", "None was given.")
                                                : CORE_TEXT("core", "The given ones do not supply all records."));
        addFetchCommand(stage, range.partition);
    }

    void addFetchCommand(PlanStage& stage, const std::string& partition) const
    {
        const auto replica = std::ranges::find(summary_.replicas, partition, &PlanSummary::Replica::partition);
        if (replica == summary_.replicas.end()) {
            return; // no path is known that the command could name
        }

        const bool knowsBrokers = summary_.unseenBrokers && !summary_.unseenBrokers->empty();
        if (knowsBrokers) {
            stage.lines.push_back(sentence(CORE_TEXT("core", "To fetch %1 from %2:"),
                                           {arg::path(partition), arg::text(nodesPhrase(*summary_.unseenBrokers))}));
        } else {
            stage.lines.push_back(
                sentence(CORE_TEXT("core", "To fetch one from another broker that has %1:"), {arg::path(partition)}));
        }

        // The command assumes that the other broker keeps the partition under the same path.
        stage.command = "scp -rp OTHER-BROKER:" + shellWord(replica->path) + " /var/tmp/";
    }

    // Stage 3.

    PlanStage giveUpStage() const
    {
        PlanStage stage{.title = sentence(CORE_TEXT("core", "Give up the rest"))};

        // A transaction whose outcome changes counts as a loss, even if no record is removed.
        const bool planLoses =
            !summary_.lost.empty() || !summary_.otherLosses.empty() || !summary_.transactions.empty();
        if (planLoses) {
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
        stage.lines = summary_.otherLosses;
        for (const Text& consequence : summary_.transactions) {
            stage.lines.push_back(sentence(CORE_TEXT("core", "transaction: %1"), {arg::text(consequence)}));
        }

        stage.use = Use::Included;
        if (summary_.lost.empty()) {
            stage.result = sentence(CORE_TEXT("core", "In this plan"));
        } else {
            stage.result = sentence(CORE_TEXT("core", "Loses %1"), {recordsIn(summary_.lost)});
            listRangesToGiveUp(stage, summary_.lost);
        }
    }

    /// Says what a plan that accepts a loss would lose.
    void describePossibleLosses(PlanStage& stage) const
    {
        const std::vector<DamagedRecords> ranges = exceptInVanishedPartitions(withoutCopy_);
        if (!ranges.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
            listRangesToGiveUp(stage, ranges);

            const std::vector<DamagedRecords> unproven = exceptInVanishedPartitions(suspected_);
            if (!unproven.empty()) {
                stage.lines = {sentence(CORE_TEXT("core", "The files suggest the loss of %1, but do not prove it."),
                                        {recordsIn(unproven)})};
            }
        } else if (!options_.otherLoss.empty()) {
            stage.use = Use::Possible;
            stage.result = notInPlanPhrase();
            stage.lines = {sentence(CORE_TEXT("core", "What is lost: %1"), {arg::text(options_.otherLoss)})};
        } else if (!withoutCopy_.empty()) {
            // Only vanished partitions lack records. The stage cannot be offered, but "Not needed" would be untrue.
            stage.result = notInPlanPhrase();
        } else {
            stage.result = sentence(CORE_TEXT("core", "Not needed"));
        }
    }

    /// A partition that has vanished from all brokers has no files in which a repair could give its records up.
    std::vector<DamagedRecords> exceptInVanishedPartitions(std::vector<DamagedRecords> ranges) const
    {
        std::erase_if(ranges, [this](const DamagedRecords& range) {
            return std::ranges::any_of(summary_.replicas, [&range](const PlanSummary::Replica& replica) {
                return replica.partition() == range.partition && hasVanished(replica.after);
            });
        });
        return ranges;
    }

    void listRangesToGiveUp(PlanStage& stage, const std::vector<DamagedRecords>& ranges) const
    {
        stage.title = sentence(CORE_TEXT("core", "Give up the rest: %1"), {recordsIn(ranges)});
        stage.remark = sentence(CORE_TEXT("core", "Only if no replica or backup has them."));

        for (const DamagedRecords& range : rowsThatFit(ranges, /*usedRows=*/0)) {
            RangeWords row{.state = range.state, .count = statePhrase(range), .offsets = offsetsOf(range)};
            if (const Text times = timeSpanPhrase(range); !times.empty()) {
                row.written = sentence(CORE_TEXT("core", "written %1"), {arg::text(times)});
            }
            stage.ranges.push_back(std::move(row));
        }
        stage.unlisted = unlistedPhrase(ranges.size());
    }

    // After the stages.

    /// Returns null if no corrupt range remains.
    const DamagedRecords* firstRemainingCorruption() const
    {
        const auto range = std::ranges::find(summary_.remaining, OffsetState::Corrupt, &DamagedRecords::state);
        return range != summary_.remaining.end() ? &*range : nullptr;
    }

    Text outlook() const
    {
        if (summary_.remaining.empty() && suspected_.empty()) {
            return {};
        }
        if (summary_.remaining.empty()) {
            return sentence(CORE_TEXT("core", "After this plan, a replica still seems to lack %1."),
                            {recordsIn(suspected_)});
        }

        // Consumers skip a gap, but fail at a corrupt batch. If an intact copy exists, only this replica is affected.
        // Only the first corrupt range is looked at. If it has a copy and a later one has none, the milder sentence is
        // used.
        const DamagedRecords* const corrupt = firstRemainingCorruption();
        const bool stopsConsumers = corrupt != nullptr && corrupt->prospect != Prospect::Elsewhere;
        if (!stopsConsumers) {
            return sentence(CORE_TEXT("core", "After this plan, a replica still lacks %1."),
                            {recordsIn(summary_.remaining)});
        }
        const char* const format = namesPartitions_
                                       ? CORE_TEXT("core", "After this plan, consumers of %2 still stop at offset %1.")
                                       : CORE_TEXT("core", "After this plan, consumers still stop at offset %1.");
        return sentence(format, {arg::offset(corrupt->offsets.from.value), arg::path(corrupt->partition)});
    }

    Text remedy() const
    {
        if (withoutCopy_.empty()) {
            return {};
        }

        // Giving up corrupt batches lets consumers read on. Giving up a gap changes nothing for them.
        if (firstRemainingCorruption() != nullptr) {
            return sentence(CORE_TEXT("core", "Step 2 or 3 fixes that."));
        }
        return sentence(CORE_TEXT("core", "Only step 2 brings them back."));
    }

    const PlanSummary& summary_;
    const StageOptions& options_;
    bool namesPartitions_; // each row names its partition, because there are several
    std::vector<DamagedRecords> suspected_;
    std::vector<DamagedRecords> withoutCopy_; // what remains without a copy at hand, followed by `suspected_`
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
