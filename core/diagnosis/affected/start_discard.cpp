// If the comparison of the replicas has found a problem, it decides. What one broker's log recovery truncates is then
// no figure for the partition, because another replica may keep those records. Otherwise the predicted startup decides.
// A broker with an empty disk has no replica to compare, and erases all records of the partitions that must elect it.

#include "core/diagnosis/affected/start_discard.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/io/path.h"

namespace core {

namespace {

std::int64_t asSignedCount(std::uint64_t count)
{
    return static_cast<std::int64_t>(std::min<std::uint64_t>(count, INT64_MAX));
}

DiscardAtStart discardOfAllRecords(const PartitionEvidence& evidence)
{
    std::int64_t count = 0;
    for (const ReplicaAccount* const replica : evidence.replicas) {
        count = std::max(count, replica->account.count(OffsetState::Readable));
    }
    return {.offsets = evidence.onAnyReplica(OffsetState::Readable),
            .count = count,
            .intact = count,
            .cause = DiscardCause::Election};
}

/// Each finding about a discard counts what one order of starting costs, and the worst order gives the figure.
DiscardAtStart discardOfWorstElection(const PartitionEvidence& evidence)
{
    const Finding& worst =
        *std::ranges::max(evidence.problems, {}, [](const Finding* each) { return discardedByElection(*each); });
    const std::int64_t count = discardedByElection(worst);
    if (count <= 0) {
        return {};
    }

    const bool isDiverged = worst.has(Trait::DiscardsOwnRecords);
    const PartitionOutcome elections = outcomeOf(evidence.compared->partition, evidence.compared->comparison);
    const OffsetSet offsets = isDiverged ? evidence.divergedIn(worst.logDir) : elections.discardable();
    return {.offsets = offsets,
            .count = count,
            .intact = count,
            .cause = DiscardCause::Election,
            .isUpperBound = countsAtMost(worst),
            .isAcknowledged = !isDiverged && !offsets.empty() && offsets.from(elections.acknowledged).empty(),
            .isDiverged = isDiverged};
}

DiscardAtStart discardOfRecovery(const StartupDiscard& predicted)
{
    return {.offsets = predicted.offsets,
            .count = asSignedCount(predicted.records),
            .intact = asSignedCount(predicted.intact),
            .cause = predicted.isCertain ? DiscardCause::Recovery : DiscardCause::UncleanRecovery,
            .isUpperBound = predicted.isUpperBound};
}

bool makesReplicaStray(const Finding& problem)
{
    return problem.severity == Severity::Loss && problem.effect == BrokerEffect::MakesWorse &&
           (problem.file == kPartitionMetadataFile || isAmong(problem.id, kNotAssignedHere));
}

bool orphansRemoteSegments(const Finding& problem)
{
    return problem.file == kLeaderEpochFile && problem.effect == BrokerEffect::MakesWorse &&
           problem.has(Trait::OutlivesFetching);
}

} // namespace

DiscardFinder::DiscardFinder(const Assessment& assessment, const Case& subject, const RunContext& context)
    : case_(subject)
{
    for (const Finding& finding : assessment.findings) {
        if (const std::optional<TextArg> node = finding.evidence.find("erasingNode")) {
            // An empty folder is no log dir of the case, so its finding belongs to another one of its cluster.
            const Broker& member = subject.brokerOf(finding.logDir);
            emptyNodes_.push_back({.id = static_cast<std::int32_t>(node->number),
                                   .clusterId = member.clusterId,
                                   .metadata = subject.newestMetadata(member, context)});
        }
    }

    // Replicas that were not compared have the same records, so the one that loses most gives the figure.
    for (const StartupDiscard& discard : assessment.outlook.discards) {
        const StartupDiscard*& worst = worstRecoveries_[lastName(discard.dir)];
        worst = worst == nullptr || worst->records < discard.records ? &discard : worst;
    }
}

DiscardAtStart DiscardFinder::discardIn(const PartitionEvidence& evidence) const
{
    if (std::ranges::any_of(emptyNodes_, [&](const EmptyNode& node) { return erases(node, evidence); })) {
        return discardOfAllRecords(evidence);
    }
    if (evidence.isDecidedByReplicas()) {
        return discardOfWorstElection(evidence);
    }
    const auto recovery = worstRecoveries_.find(evidence.name);
    return recovery != worstRecoveries_.end() ? discardOfRecovery(*recovery->second) : DiscardAtStart();
}

bool DiscardFinder::erases(const EmptyNode& node, const PartitionEvidence& evidence) const
{
    const auto isInItsCluster = [&](const ReplicaAccount* each) {
        return case_.brokerOf(each->logDir).clusterId == node.clusterId;
    };
    // The node may have the partition on another of its disks.
    const auto isKeptByNode = [&](const ReplicaAccount* each) {
        return case_.brokerOf(each->logDir).nodeId == node.id && each->account.count(OffsetState::Readable) > 0;
    };
    if (std::ranges::none_of(evidence.replicas, isInItsCluster) ||
        std::ranges::any_of(evidence.replicas, isKeptByNode)) {
        return false;
    }

    const std::optional<Assignment> assignment = assignmentIn(case_, node.metadata.get(), evidence.name, {});
    return assignment && erasesOtherReplicas(assignment->state, node.id);
}

bool disownsRecords(const Finding& problem)
{
    return makesReplicaStray(problem) || orphansRemoteSegments(problem);
}

AffectedEntry disownedRecordsOf(const PartitionEvidence& evidence)
{
    AffectedEntry entry{.state = RecordState::Discardable,
                        .bound = evidence.hasOnlyRecords() ? CountBound::Exact : CountBound::UpTo};
    for (const ReplicaAccount* const replica : evidence.replicas) {
        OffsetSet own;
        for (const Finding* const problem : evidence.problems) {
            // A copy on another replica is no protection as long as this one can be elected.
            if (problem->logDir != replica->logDir || problem->has(Trait::Refetched)) {
                continue;
            }
            if (makesReplicaStray(*problem)) {
                own = own | offsetsWhere(replica->account, isInLogFile);
            } else if (orphansRemoteSegments(*problem)) {
                own = own | offsetsIn(replica->account, OffsetState::Tiered);
            }
        }
        if (!own.empty()) {
            entry.offsets = entry.offsets | own;
            entry.replicas.push_back({replica->logDir, std::move(own)});
        }
    }
    entry.count = std::max<std::int64_t>(entry.offsets.size(), 0);
    return entry;
}

} // namespace core
