// The evidence is first sorted by partition, and each partition then gets its figures:
//   1. What is missing comes from the accounts of its replicas. Offsets count only if no replica, no upload and no
//      correction brings them back, and if a finding calls the partition a problem. A stray or deleted partition has an
//      account too, but its gaps are no loss.
//   2. What was given up comes from the accounts and the journals.
//   3. What a start discards comes from the comparison of the replicas, if that has found a problem. What one broker's
//      log recovery truncates is then no figure for the partition, because another replica may keep those records.
//      Otherwise it comes from the predicted startup. A broker with an empty disk has no replica to compare, and erases
//      all records of the partitions that must elect it.
//
// Partitions are matched by their name alone, so two clusters in one case share the figures of their orders-0.

#include "core/health/verdict/case_loss.h"

#include <algorithm>
#include <map>

#include "core/base/kafka_names.h"
#include "core/health/catalogue/named_facts.h"
#include "core/health/copies/files_read.h"
#include "core/health/incident_text.h"
#include "core/health/replicas/empty_log_dir.h"
#include "core/health/replicas/replica_peers.h"
#include "core/health/replicas/surveyed_partition.h"
#include "core/offsets/gap_causes.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

/// A broker with an empty disk, which is the last in-sync replica of some partition in the case.
struct EmptyNode {
    std::int32_t id = 0;
    std::string clusterId = {};
    /// The newest copy, since a broker that stopped earlier still lists itself in the ISR. Null in ZooKeeper mode.
    std::shared_ptr<const ClusterState> metadata = {};
};

/// All that the assessment knows about the records of one partition.
struct LossEvidence {
    std::vector<const Finding*> problems = {};
    std::vector<const ReplicaAccount*> replicas = {};
    std::vector<const StartupDiscard*> discards = {};
    const SurveyedPartition* compared = nullptr;
    std::vector<EmptyNode> emptyNodes = {};
};

LostRecords countedByOffsets(OffsetSet offsets)
{
    const std::int64_t count = std::max<std::int64_t>(offsets.size(), 0);
    return {.offsets = std::move(offsets), .count = count};
}

std::int64_t asSignedCount(std::uint64_t count)
{
    return static_cast<std::int64_t>(std::min<std::uint64_t>(count, INT64_MAX));
}

bool isDamageWithoutReservation(const AccountRange& range)
{
    return isDamage(range.state) && range.unless == AccountRange::Unless::Nothing;
}

/// The corrupt or missing offsets that an account only counts, because the log has too many such places to list.
std::int64_t unlistedDamageOf(const Account& account)
{
    std::int64_t count = 0;
    for (const AccountRange& range : account.ranges) {
        count += isDamage(range.holeState) && !range.inferred ? range.holes : 0;
    }
    return count;
}

class PartitionLossCounter {
public:
    PartitionLossCounter(const LossEvidence& evidence, const Assessment& assessment, const Case& subject)
        : evidence_(evidence)
        , assessment_(assessment)
        , case_(subject)
    {
    }

    PartitionLoss count(const std::string& partition) &&
    {
        loss_.partition = partition;
        if (!evidence_.problems.empty()) {
            addMissing();
        }
        addGivenUp();

        if (isErasedByEmptyNode()) {
            addDiscardOfAllRecords();
        } else if (isDecidedByReplicas()) {
            addDiscardByElection();
        } else {
            addDiscardByRecovery();
        }

        loss_.onlyRecords = hasOnlyRecords();
        loss_.mayBeHeldOpen = std::ranges::any_of(evidence_.problems,
                                                  [](const Finding* each) { return each->has(Trait::MayBeHeldOpen); });
        loss_.isFinal = loss_.missing.count > 0 && !loss_.mayBeHeldOpen && isMissingForGood();
        return std::move(loss_);
    }

private:
    bool isCompared() const { return evidence_.compared != nullptr && !evidence_.compared->comparison.needs.empty(); }

    bool isDecidedByReplicas() const
    {
        const auto comparesReplicas = [](const Finding* each) { return each->has(Trait::Replicas); };
        return isCompared() && std::ranges::any_of(evidence_.problems, comparesReplicas);
    }

    PartitionOutcome outcome() const
    {
        return outcomeOf(evidence_.compared->partition, evidence_.compared->comparison);
    }

    OffsetSet onAnyReplica(const std::function<bool(const AccountRange&)>& holds) const
    {
        OffsetSet all;
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            all = all | offsetsWhere(replica->account, holds);
        }
        return all;
    }

    /// A valid batch can repeat some offsets and go on with new ones. An account calls the new ones corrupt, because
    /// the batch is out of order, but their records are still there.
    OffsetSet newOffsetsOfRepeatingBatches() const
    {
        std::vector<OffsetSpan> spans;
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<TextArg> before = finding->evidence.find("offsetBefore");
            const std::optional<TextArg> last = finding->evidence.find("repeatsUpTo");
            if (before && last) {
                spans.push_back({Offset{before->number} + 1, Offset{last->number} + 1});
            }
        }
        return OffsetSet(std::move(spans));
    }

    /// An account doubts a gap that compaction could explain. A finding can still call it a loss, as for an emptied
    /// segment, and its repair then gives up those offsets.
    OffsetSet doubtfulGapsCalledLost() const
    {
        std::vector<OffsetSpan> named;
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<Offset> first = firstMissingOffsetOf(*finding);
            const std::optional<TextArg> last = finding->evidence.find("lastMissing");
            if (first && last && provesMissingRecords(*finding)) {
                named.push_back({*first, Offset{last->number} + 1});
            }
        }
        const auto isDoubtful = [](const AccountRange& range) {
            return isDamage(range.state) && range.unless != AccountRange::Unless::Nothing;
        };
        return commonOffsets(OffsetSet(std::move(named)), onAnyReplica(isDoubtful));
    }

    void addMissing()
    {
        // A replica that was not sent may have the records.
        OffsetSet obtainable = onAnyReplica([](const AccountRange& range) {
            const bool canBeRestored = isDamage(range.state) && (range.hasCopy() || range.correctable);
            return canBeRestored || range.state == OffsetState::NotSent;
        });
        obtainable = obtainable | newOffsetsOfRepeatingBatches();
        if (isCompared()) {
            obtainable = obtainable | outcome().intact;
        }
        const OffsetSet damaged = onAnyReplica(isDamageWithoutReservation) - obtainable;
        const OffsetSet inferredOnly = damaged - onAnyReplica([](const AccountRange& range) {
                                           return isDamageWithoutReservation(range) && !range.inferred;
                                       });
        loss_.missing = countedByOffsets(damaged - inferredOnly);
        const OffsetSet unproven = inferredOnly | (doubtfulGapsCalledLost() - obtainable - damaged);
        loss_.suspected = countedByOffsets(unproven);

        if (!isCompared()) {
            addUnlistedDamage();
        } else if (const std::optional<std::int64_t> lost = lostOnAllReplicas()) {
            // The comparison has no limit on its ranges, and knows the markers that a repair can write again.
            loss_.missing = {.offsets = outcome().lost() - obtainable, .count = *lost};
            loss_.suspected = countedByOffsets(unproven - loss_.missing.offsets);
        } else if (isDecidedByReplicas()) {
            loss_.missing = {}; // all that no replica has are such markers
        }
    }

    /// The places are unknown, so only the replica with the fewest is sure not to overstate the loss.
    void addUnlistedDamage()
    {
        std::optional<std::int64_t> fewest;
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            fewest = std::min(fewest.value_or(INT64_MAX), unlistedDamageOf(replica->account));
        }
        loss_.missing.count += std::min(fewest.value_or(0), INT64_MAX - loss_.missing.count);
    }

    std::optional<std::int64_t> lostOnAllReplicas() const
    {
        for (const Finding* const finding : evidence_.problems) {
            const std::optional<TextArg> lost = finding->evidence.find("lostOffsets");
            if (finding->has(Trait::Replicas) && lost && lost->number > 0) {
                return lost->number;
            }
        }
        return std::nullopt;
    }

    bool isMissingForGood() const
    {
        // The other voters have the metadata log, although no assignment lists them.
        if (loss_.partition == kClusterMetadataDir || (isCompared() && !lostOnAllReplicas())) {
            return false;
        }
        // Decompressing the files brings their records back.
        const auto isOnlyCompressed = [](const Finding* each) {
            return each->has(Trait::MissingRecords) && areRecordsInCompressedFiles(*each);
        };
        if (std::ranges::any_of(evidence_.problems, isOnlyCompressed)) {
            return false;
        }
        return std::ranges::any_of(evidence_.problems, [this](const Finding* finding) {
            const bool isOfRecords = finding->has(Trait::CorruptLog | Trait::MissingRecords | Trait::Replicas);
            return isOfRecords && !finding->inferred && wereAllReplicasRead(case_, assessment_, *finding);
        });
    }

    void addGivenUp()
    {
        OffsetSet givenUp = onAnyReplica([](const AccountRange& range) { return range.state == OffsetState::GivenUp; });

        // An account ends with its log, so only the journal shows that a repair gave up the end. Once the broker has
        // run, those offsets belong to new records.
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            if (!case_.logDirs()[replica->logDir].changes.empty()) {
                const GivenUp journaled = givenUpIn(case_, replica->logDir, loss_.partition);
                givenUp = journaled.fresh ? givenUp | journaled.offsets.from(replica->account.end()) : givenUp;
            }
        }
        if (givenUp.empty()) {
            return;
        }

        const OffsetSet readable =
            onAnyReplica([](const AccountRange& range) { return range.state == OffsetState::Readable; });
        loss_.givenUp = countedByOffsets(givenUp - readable - loss_.missing.offsets - loss_.suspected.offsets);
        if (const std::optional<std::int64_t> counted = recordsCountedByRepairs()) {
            loss_.givenUp.count = std::min(loss_.givenUp.count, *counted);
        }
    }

    /// A compacted log has fewer records than offsets, so a repair that drops intact records counts them. Returns
    /// nothing unless each loss of the partition has such a count.
    std::optional<std::int64_t> recordsCountedByRepairs() const
    {
        constexpr auto kMost = static_cast<std::uint64_t>(INT64_MAX);
        std::uint64_t records = 0;
        for (const CaseLogDir& logDir : case_.logDirs()) {
            for (const KnownChange& change : logDir.changes) {
                for (const LostRange& gap : change.gaps) {
                    if (gap.dir != loss_.partition) {
                        continue;
                    }
                    if (gap.records <= 1) { // a restore also enters 1 if it could not count them
                        return std::nullopt;
                    }
                    records += std::min(gap.records, kMost - records);
                }
            }
        }
        return records > 0 ? std::optional(static_cast<std::int64_t>(records)) : std::nullopt;
    }

    bool isErasedBy(const EmptyNode& node) const
    {
        const auto isInItsCluster = [&](const ReplicaAccount* each) {
            return case_.brokerOf(each->logDir).clusterId == node.clusterId;
        };
        // The node may have the partition on another of its disks.
        const auto isKeptByNode = [&](const ReplicaAccount* each) {
            return case_.brokerOf(each->logDir).nodeId == node.id && each->account.count(OffsetState::Readable) > 0;
        };
        if (std::ranges::none_of(evidence_.replicas, isInItsCluster) ||
            std::ranges::any_of(evidence_.replicas, isKeptByNode)) {
            return false;
        }

        const std::optional<Assignment> assignment = assignmentIn(case_, node.metadata.get(), loss_.partition, {});
        return assignment && erasesOtherReplicas(assignment->state, node.id);
    }

    bool isErasedByEmptyNode() const
    {
        return std::ranges::any_of(evidence_.emptyNodes, [this](const EmptyNode& node) { return isErasedBy(node); });
    }

    void addDiscardOfAllRecords()
    {
        loss_.discarded.offsets =
            onAnyReplica([](const AccountRange& range) { return range.state == OffsetState::Readable; });
        for (const ReplicaAccount* const replica : evidence_.replicas) {
            loss_.discarded.count = std::max(loss_.discarded.count, replica->account.count(OffsetState::Readable));
        }
        loss_.intactDiscarded = loss_.discarded.count;
        loss_.cause = PartitionLoss::Cause::Election;
    }

    /// Each finding about a discard counts what one order of starting costs, and the worst order gives the figure.
    void addDiscardByElection()
    {
        const Finding* worst = nullptr;
        for (const Finding* const finding : evidence_.problems) {
            if (discardedByElection(*finding) > (worst != nullptr ? discardedByElection(*worst) : 0)) {
                worst = finding;
            }
        }
        if (worst == nullptr) {
            return;
        }

        // As in the findings, records above the checkpointed high watermark count only if no others are at stake.
        const PartitionOutcome elections = outcome();
        const OffsetSet discardable = elections.discardable();
        const OffsetSet acknowledged = discardable.below(elections.acknowledged);
        OffsetSet offsets = acknowledged.empty() ? discardable : acknowledged;
        if (worst->has(Trait::DiscardsOwnRecords)) {
            offsets = divergedOffsetsOf(*worst);
        }

        loss_.discarded = {.offsets = std::move(offsets), .count = discardedByElection(*worst)};
        loss_.intactDiscarded = loss_.discarded.count;
        loss_.cause = PartitionLoss::Cause::Election;
        loss_.discardsAtMost = countsAtMost(*worst);
        loss_.isAcknowledged = !worst->has(Trait::DiscardsOwnRecords) && !acknowledged.empty();
    }

    /// The offsets of the finding's replica from where it has diverged to its end.
    OffsetSet divergedOffsetsOf(const Finding& finding) const
    {
        const std::vector<ReplicaState>& replicas = evidence_.compared->partition.replicas;
        for (std::size_t i = 0; i < replicas.size(); ++i) {
            const std::optional<Offset>& divergedAt = evidence_.compared->comparison.needs[i].divergedAt;
            if (replicas[i].logDir == finding.logDir && divergedAt) {
                return OffsetSet({{*divergedAt, replicas[i].end}});
            }
        }
        return {};
    }

    /// Replicas that were not compared have the same records, so the one that loses most gives the figure.
    void addDiscardByRecovery()
    {
        if (evidence_.discards.empty()) {
            return;
        }
        const StartupDiscard& worst = *std::ranges::max(evidence_.discards, {}, &StartupDiscard::records);
        loss_.discarded = {.offsets = worst.offsets, .count = asSignedCount(worst.records)};
        loss_.intactDiscarded = asSignedCount(worst.intact);
        loss_.discardsAtMost = worst.isUpperBound;
        loss_.cause = worst.isCertain ? PartitionLoss::Cause::Recovery : PartitionLoss::Cause::UncleanRecovery;
    }

    /// A replica without readable records cannot tell, so it does not count against the others.
    bool hasOnlyRecords() const
    {
        const auto says = [](const ReplicaAccount* each) { return each->account.onlyRecords; };
        const auto agrees = [](const ReplicaAccount* each) {
            return each->account.onlyRecords || each->account.count(OffsetState::Readable) == 0;
        };
        return std::ranges::any_of(evidence_.replicas, says) && std::ranges::all_of(evidence_.replicas, agrees);
    }

    const LossEvidence& evidence_;
    const Assessment& assessment_;
    const Case& case_;
    PartitionLoss loss_;
};

std::map<std::string, LossEvidence> lossEvidenceOf(const Assessment& assessment, const Case& subject)
{
    std::map<std::string, LossEvidence> byPartition;
    std::vector<EmptyNode> emptyNodes;
    for (const Finding& finding : assessment.findings) {
        if (const std::optional<TextArg> node = finding.evidence.find("erasingNode")) {
            // An empty folder is no log dir of the case, so its finding belongs to another one of its cluster.
            const Broker& member = subject.brokerOf(finding.logDir);
            emptyNodes.push_back({.id = static_cast<std::int32_t>(node->number),
                                  .clusterId = member.clusterId,
                                  .metadata = subject.newestMetadata(member, RunContext())});
        }
        if (isProblem(finding) && !finding.partition().empty()) {
            byPartition[lastName(finding.partition())].problems.push_back(&finding);
        }
    }
    for (const ReplicaAccount& replica : assessment.accounts) {
        byPartition[lastName(replica.name)].replicas.push_back(&replica);
    }
    for (const StartupDiscard& discard : assessment.outlook.discards) {
        byPartition[lastName(discard.dir)].discards.push_back(&discard);
    }
    for (const SurveyedPartition& surveyed : assessment.replicas) {
        byPartition[surveyed.partition.name].compared = &surveyed;
    }
    for (auto& [partition, evidence] : byPartition) {
        evidence.emptyNodes = emptyNodes;
    }
    return byPartition;
}

} // namespace

Loss lossOf(const Assessment& assessment, const Case& subject)
{
    Loss loss;
    for (const auto& [partition, evidence] : lossEvidenceOf(assessment, subject)) {
        PartitionLoss own = PartitionLossCounter(evidence, assessment, subject).count(partition);
        if (own.missing.count > 0 || own.suspected.count > 0 || own.givenUp.count > 0 || own.discarded.count > 0) {
            loss.partitions.push_back(std::move(own));
        }
    }
    return loss;
}

} // namespace core
