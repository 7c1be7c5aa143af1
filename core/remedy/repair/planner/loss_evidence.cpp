// announceErasedLoss() goes from the cheap questions to the expensive one, because nearly every rebuild is of a log
// that has lost nothing:
//
//   1. Does the plan replace an existing file of the partition, and leave its .log files alone?
//   2. Do the last batches of the segments suggest a loss?
//   3. Which offsets does the whole account show as missing before the plan, and no longer after it?

#include "core/remedy/repair/planner/loss_evidence.h"

#include <algorithm>

#include "core/change/plan_after.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/tally_segments.h"
#include "core/diagnosis/offsets/witnesses.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/plan_guard.h"

namespace core {

namespace {

/// Whether the plan replaces a file in `dir`, such as an index, without changing a .log file or the directory itself.
bool replacesFilesBesideLog(const RepairPlan& plan, const std::string& dir)
{
    bool replacesAny = false;
    for (const PlanStep& step : plan.steps) {
        if (step.dir != dir) {
            continue;
        }
        const bool isAboutDirectory = step.file.empty();
        const bool becomesLogFile = step.kind == StepKind::Rename && step.to.ends_with(".log"); // as from ".log.bak"
        if (isAboutDirectory || becomesLogFile || parseFileName(step.file).kind == FileKind::Log) {
            return false; // such a plan lists its own losses
        }
        replacesAny = replacesAny || step.before.exists; // a file that is only created erases no evidence
    }
    return replacesAny;
}

/// Whether the offsets are missing, and neither compaction nor an incomplete copy may explain that.
bool isMissing(const AccountRange& range)
{
    return range.state == OffsetState::Missing && range.unless == AccountRange::Unless::Nothing;
}

/// Whether the evidence is an index or a snapshot: one without a .log file, or one that reaches beyond its .log file.
bool isIndexOrSnapshot(const Witness& witness)
{
    return witness.isOrphan() || witness.kind == Witness::Kind::EmptiedSegment ||
           witness.kind == Witness::Kind::CutSegment;
}

/// Whether the offsets are missing, and a file that a rebuild replaces is among the evidence for that.
bool isMissingByIndexOrSnapshot(const AccountRange& range)
{
    return isMissing(range) && std::ranges::any_of(range.witnesses, isIndexOrSnapshot);
}

/// Whether an index or a snapshot may show a loss. Only the last batches of each segment are read, so that a healthy
/// log is not read a second time.
bool suggestsLoss(const PartitionDir& partition, const Broker& broker, const RunContext& context)
{
    const GapCauses gapCauses = gapCausesOf(partition, broker.settingsOf(partition), broker.cluster.get());
    const Account account = glanceAccount(partition, gapCauses, context);

    return std::ranges::any_of(account.ranges, [&partition](const AccountRange& range) {
        if (range.state != OffsetState::Missing) {
            return false;
        }

        // In a log without compaction, a gap between segments is a loss by itself, so the account names no index for
        // it. In a compacted log, the index may be the only proof. This glance can take a compacted log for one without
        // compaction, so the indexes are consulted here too. A false alarm only costs the full reading.
        const Segment* const segment = partition.segmentOf(range.offsets.from);
        const bool isIndexed = segment != nullptr && indexedEnd(partition, *segment) > range.offsets.from;
        return isIndexed || isMissingByIndexOrSnapshot(range);
    });
}

Result<PartitionDir> partitionAfter(const RepairPlan& plan, const PartitionDir& partition)
{
    ASSIGN_OR_RETURN(const auto directory, directoryAfter(plan, partition.directory));
    return glancePartition(directory, partition.dir, partition.root);
}

/// Returns the missing offsets that no file will show after the plan.
Result<std::vector<OpenGap>> erasedLoss(const RepairPlan& plan, const PartitionDir& before, const GapCauses& gapCauses,
                                        ErasedLoss how, const RunContext& context)
{
    ASSIGN_OR_RETURN(const PartitionDir after, partitionAfter(plan, before));

    // The plan changes no batch, so the log is read once, and its tally of batches serves both accounts.
    OffsetTally tally;
    for (const Segment& segment : before.segments) {
        tallyBatches(tally, before, segment, context);
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }

    std::vector<OpenGap> missingBefore;
    for (const AccountRange& range : accountOf(before, tally, gapCauses, context).ranges) {
        if (isMissingByIndexOrSnapshot(range)) {
            const auto certainty = range.inferred ? OpenGap::Certainty::Inferred : OpenGap::Certainty::Proven;
            missingBefore.push_back({.from = range.offsets.from, .to = range.offsets.to, .certainty = certainty});
        }
    }

    // A journal shows a lost end only from the log end on. So a gap is kept whole, even if other files show a part.
    const OffsetSet missingAfter = offsetsWhere(accountOf(after, tally, gapCauses, context), isMissing);
    std::erase_if(missingBefore, [&](const OpenGap& gap) {
        return (OffsetSet({{gap.from, gap.to}}) - missingAfter).empty();
    });
    const OffsetSet listed = offsetsAnnouncedAsLost(plan.lost, before.dir);
    return openGapsWithout(missingBefore, how == ErasedLoss::StaysOpen ? listed : listed | missingAfter);
}

} // namespace

PlanOmission noteOfOpenLoss(const std::string& dir, const OffsetSet& missing)
{
    const Text why = sentence(TR("The records at %2 of %1 stay missing. This plan replaces the evidence "
                                 "of this with its journal. Run later checks and repairs as the same "
                                 "user and with the same --backup option, or they will not see the loss."),
                              {arg::path(dir), offsetsPhrase(missing)});
    return {.segment = {}, .file = {}, .why = why};
}

Status announceErasedLoss(RepairPlan& plan, const PartitionDir& partition, const Case& subject, ErasedLoss how,
                          const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    if (!replacesFilesBesideLog(plan, partition.dir) || !suggestsLoss(partition, subject.brokerOf(partition), quiet)) {
        return Done{};
    }

    // Unlike gapCausesOf() in the quick test, gapCausesIn() asks the whole case, and may read __remote_log_metadata.
    const GapCauses gapCauses = gapCausesIn(subject, partition, quiet);
    ASSIGN_OR_RETURN(const std::vector<OpenGap> erased, erasedLoss(plan, partition, gapCauses, how, quiet));
    const OffsetSet lost = reportedOffsetsOf(erased);
    if (lost.empty()) {
        return Done{};
    }
    if (how == ErasedLoss::StaysOpen) {
        plan.openGaps.push_back(journalEntryOf(partition, openGapsWithout(gapCauses.openGaps, lost), erased));
        plan.omissions.push_back(noteOfOpenLoss(partition.dir, lost));
        return Done{};
    }

    // The omission tells the user that it is not the plan which loses the records.
    for (const OffsetSpan& span : lost.spans()) {
        plan.lost.push_back({.from = span.from, .to = span.to, .dir = partition.dir});
    }
    plan.omissions.push_back(
        {.segment = {},
         .file = {},
         .why = sentence(
             TR("The records at %2 of %1 are already missing. This plan replaces the only files that show this loss."),
             {arg::path(partition.dir), offsetsPhrase(lost)})});
    return Done{};
}

} // namespace core
