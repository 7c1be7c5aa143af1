// listenTo() hooks into two events of the planner. The check before the repair goes to take(), and each restore, which
// copies batches from other replicas into a target, goes to appendCopiedBatches().
//
// The assessment is the whole result of a check. A finding is one result in it, and a problem if it is more than
// informational. An incident groups the findings of one cause. An account says what became of every offset of one
// replica. A survey has read and compared the replicas of a partition, and names them by index.

#include "core/report/plan/plan_notes.h"

#include <algorithm>

#include "core/diagnosis/incidents/incident.h"
#include "core/io/path.h"
#include "core/remedy/repair/planner/replica_copies.h"
#include "core/remedy/repair/restore/restore_pieces.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

namespace {

Text brokerOrPathOf(const SurveyedPartition& surveyed, std::size_t replica)
{
    if (const std::optional<std::int32_t> node = surveyed.partition.replicas[replica].node) {
        return sentence(TR("Broker %1"), {arg::number(*node)});
    }
    return sentence("%1", {arg::path(surveyed.files[replica].shown)});
}

/// Returns the segment in which these runs of one replica have the offset, or nothing if they lack it.
std::optional<Offset> segmentWithOffset(std::span<const BatchRun> runs, Offset offset)
{
    const auto run = std::ranges::upper_bound(runs, offset, {}, [](const BatchRun& each) { return each.offsets.to; });
    if (run == runs.end() || !run->offsets.contains(offset)) {
        return std::nullopt;
    }
    return run->segment;
}

/// Appends the batches that the restore of the replica `target` takes from the other replicas.
void appendCopiedBatches(std::vector<CopiedBatches>& copies, const SurveyedPartition& surveyed, std::size_t target,
                         const RunContext& context)
{
    RestoredLog log;
    try {
        log = restoredLogOf(surveyed, target, context);
    } catch (const Error&) {
        // The same call succeeded for the plan a moment ago. So either the work was stopped, or the files have changed
        // and the checks before the execution will refuse the plan.
        return;
    }

    const RestoreTarget restored{surveyed, target};
    std::size_t previousSource = target;
    // The pieces are the whole log after the restore, in offset order. Each is a run of batches from one replica.
    for (const auto& [source, batches] : log.pieces) {
        const bool continuesLastCopy = source == previousSource;
        previousSource = source;
        if (source == target) {
            continue; // the replica keeps these batches of its own
        }

        // A piece can end at a segment boundary. For a person, consecutive pieces from one source are one copy.
        // Its offsets then include any gap between the pieces, as from compaction. The bytes stay exact.
        if (continuesLastCopy) {
            copies.back().offsets.to = batches.offsets.to;
            copies.back().bytes += batches.bytes;
        } else {
            copies.push_back({.partition = surveyed.partition.name,
                              .logDir = surveyed.partition.replicas[target].logDir,
                              .offsets = batches.offsets,
                              .bytes = batches.bytes,
                              .source = brokerOrPathOf(surveyed, source),
                              .target = brokerOrPathOf(surveyed, target),
                              .proof = log.proofs[source],
                              .sourceNode = surveyed.partition.replicas[source].node,
                              .targetNode = surveyed.partition.replicas[target].node});
        }
        copies.back().pieces.push_back(
            {.offsets = batches.offsets,
             .bytes = batches.bytes,
             .formerSegment = segmentWithOffset(restored.runsOf(target), batches.offsets.from)});
    }
}

std::optional<LeadingProblem> leadingProblemOf(const Assessment& assessment, const std::set<std::string>& partitions)
{
    for (const CaseIncident& incident : assessment.incidents) {
        // `first` is the first place in which the incident occurs, and its `fix` is an index into the findings.
        const Finding& fix = assessment.findings[incident.first.fix];
        const bool isRequested = partitions.empty() || partitions.contains(lastName(fix.partition()));
        if (incident.first.kind == Incident::Kind::Problem && isRequested) {
            return LeadingProblem{.title = incident.title, .fix = fix};
        }
    }
    return std::nullopt;
}

} // namespace

void PlanNotes::take(const Assessment& assessment, const std::set<std::string>& partitions)
{
    // The problems need no limit to `partitions`. The summary only searches them for the cause of the damage in an
    // account, so those of other partitions are never shown.
    std::ranges::copy_if(assessment.findings, std::back_inserter(problems), isProblem);

    std::set<std::string> partitionsWithFindings;
    for (const Finding& finding : assessment.findings) {
        // Among several log dirs, a name has a prefix, as in "broker-1/orders-0". All replicas share the last part.
        const std::string partition = lastName(finding.partition());
        const bool isRequested = partitions.empty() || partitions.contains(partition);
        // This is wider than isProblem(): an informational finding counts too, unless it is about a healthy state that
        // only looks odd.
        if (!finding.harmless && isRequested) {
            partitionsWithFindings.insert(partition);
        }
    }

    // Replicas without a finding of their own are kept too, because the plan can still copy batches to them or take
    // offsets from them. The summary only shows a replica whose account is here.
    const auto partitionHasFindings = [&partitionsWithFindings](const ReplicaAccount& replica) {
        return partitionsWithFindings.contains(lastName(replica.name));
    };
    std::ranges::copy_if(assessment.accounts, std::back_inserter(accounts), partitionHasFindings);
    // A partition that no broker has any more was not read, so its account is not among those of the assessment.
    std::ranges::copy_if(accountsOfVanished(assessment), std::back_inserter(accounts), partitionHasFindings);

    // A partition can lose records without a finding of its own, as when a broker with an empty disk is elected.
    affected = assessment.verdict.affected();
    for (const AffectedPartition& each : affected.partitions) {
        if (each.discard.count > 0 && (partitions.empty() || partitions.contains(each.name))) {
            endangered.insert(each.name);
        }
    }
    leading = leadingProblemOf(assessment, partitions);
    checked = true;
}

void PlanNotes::listenTo(RepairEvents& events, const RepairRequest& request, const RunContext& context)
{
    // take() appends, so it must run only once. The planner reports only its check before the repair here, and not the
    // checks after each round.
    events.assessed = [this, &request](const Assessment& assessment) { take(assessment, request.partitions); };
    events.restored = [this, quiet = context.withoutProgress()](const SurveyedPartition& surveyed, std::size_t target) {
        appendCopiedBatches(copies, surveyed, target, quiet);
    };
}

} // namespace core
