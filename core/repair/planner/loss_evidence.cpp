#include "core/repair/planner/loss_evidence.h"

#include <algorithm>

#include "core/change/plan_after.h"
#include "core/health/replicas/replica_findings.h"
#include "core/offsets/make_account.h"
#include "core/offsets/tally_segments.h"
#include "core/offsets/witnesses.h"

namespace core {

namespace {

bool replacesFilesBesideLog(const RepairPlan& plan, const std::string& dir)
{
    bool replacesAny = false;
    for (const PlanStep& step : plan.steps) {
        if (step.dir != dir) {
            continue;
        }
        if (step.file.empty() || parseFileName(step.file).kind == FileKind::Log) {
            return false;
        }
        replacesAny = replacesAny || step.before.exists;
    }
    return replacesAny;
}

/// Not true of a gap that compaction or an incomplete copy may explain.
bool isMissing(const AccountRange& range)
{
    return range.state == OffsetState::Missing && range.unless == AccountRange::Unless::Nothing;
}

bool isMissingByIndexOrSnapshot(const AccountRange& range)
{
    return isMissing(range) && std::ranges::any_of(range.witnesses, [](const Witness& witness) {
               return witness.isOrphan() || witness.kind == Witness::Kind::EmptiedSegment ||
                      witness.kind == Witness::Kind::CutSegment;
           });
}

/// Judges by the last batches of each segment, so that a healthy log is not read a second time.
bool suggestsLoss(const PartitionDir& partition, const Broker& broker, const RunContext& context)
{
    const GapCauses known = gapCausesOf(partition, broker.settingsOf(partition), broker.cluster.get());
    const Account account = glanceAccount(partition, known, context);

    return std::ranges::any_of(account.ranges, [&partition](const AccountRange& range) {
        if (range.state != OffsetState::Missing) {
            return false;
        }
        // The account asks the indexes about a gap only in a compacted log, which may take all batches to recognise.
        const Segment* const segment = partition.segmentOf(range.offsets.from);
        const bool isIndexed = segment != nullptr && indexedEnd(partition, *segment) > range.offsets.from;
        return isIndexed || isMissingByIndexOrSnapshot(range);
    });
}

OffsetSet announcedOffsets(const RepairPlan& plan, const std::string& dir)
{
    std::vector<OffsetSpan> spans;
    for (const LostRange& lost : plan.lost) {
        if (lost.dir.empty() || lost.dir == dir) {
            spans.push_back({lost.from, lost.to});
        }
    }
    return OffsetSet(std::move(spans));
}

Result<PartitionDir> partitionAfter(const RepairPlan& plan, const PartitionDir& partition)
{
    const auto directory = directoryAfter(plan, partition.directory);
    if (!directory) {
        return directory.error();
    }
    return glancePartition(directory.value(), partition.dir, partition.root);
}

Result<OffsetSet> erasedLoss(const RepairPlan& plan, const PartitionDir& before, const GapCauses& known,
                             const RunContext& context)
{
    const Result<PartitionDir> after = partitionAfter(plan, before);
    if (!after) {
        return after.error();
    }

    // The plan changes no batch, so one tally serves both accounts.
    OffsetTally tally;
    for (const Segment& segment : before.segments) {
        tallyBatches(tally, before, segment, context);
    }
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "planning was cancelled"};
    }

    // A loss that other files still prove is left out: a journal would turn that problem into a note.
    const OffsetSet missingBefore = offsetsWhere(accountOf(before, tally, known, context), isMissingByIndexOrSnapshot);
    const OffsetSet missingAfter = offsetsWhere(accountOf(after.value(), tally, known, context), isMissing);
    return missingBefore - missingAfter - announcedOffsets(plan, before.dir);
}

} // namespace

Status announceErasedLoss(RepairPlan& plan, const PartitionDir& partition, const Case& subject,
                          const RunContext& context)
{
    const RunContext quiet = context.withoutProgress();
    if (!replacesFilesBesideLog(plan, partition.dir) || !suggestsLoss(partition, subject.brokerOf(partition), quiet)) {
        return Done{};
    }

    const Result<OffsetSet> lost = erasedLoss(plan, partition, gapCausesIn(subject, partition, quiet), quiet);
    if (!lost) {
        return lost.error();
    }
    if (lost.value().empty()) {
        return Done{};
    }

    for (const OffsetSpan& span : lost.value().spans()) {
        plan.lost.push_back({.from = span.from, .to = span.to, .dir = partition.dir});
    }
    plan.omissions.push_back(
        {.segment = {},
         .file = {},
         .why = sentence(CORE_TEXT("core", "The records at %2 of %1 are already missing. This plan replaces the only "
                                           "files that show it."),
                         {arg::path(partition.dir), arg::text(offsetsPhrase(lost.value()))})});
    return Done{};
}

} // namespace core
