#pragma once
// What the findings about the replicas of one partition have in common: which replicas are damaged, which offsets are
// lost, and the sentences and variants that several kinds of finding use. Internal to reportReplicas().

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/offsets/record_count.h"
#include "core/diagnosis/replicas/replica_findings.h"

namespace core {

/// A partition whose replicas have been compared. A replica is named by its index in PartitionReplicas::replicas.
class ComparedPartition {
public:
    /// The arguments must outlive this object.
    ComparedPartition(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                      const ReplicaDetails& details);

    const PartitionReplicas& partition() const { return partition_; }
    const ReplicaComparison& comparison() const { return comparison_; }
    const ReplicaDetails& details() const { return details_; }
    const PartitionOutcome& outcome() const { return outcome_; }
    const ReplicaState& state(std::size_t replica) const { return partition_.replicas[replica]; }
    const ReplicaNeeds& needs(std::size_t replica) const { return comparison_.needs[replica]; }

    /// Tells whether the replica has lost records that it once had, as opposed to being merely behind.
    /// An empty metadata log counts as damaged too.
    bool isDamaged(std::size_t replica) const;
    /// Tells whether the broker begins the replica anew, because it has no directory or that of an earlier topic.
    bool startsEmpty(std::size_t replica) const { return state(replica).absent || needs(replica).otherTopic; }
    /// Returns the offsets that the replica lacks, whether or not another one has them.
    OffsetSet lackedBy(std::size_t replica) const;
    /// Returns the first of those offsets, or the log end offset if there is none.
    Offset firstLackedBy(std::size_t replica) const;

    const std::vector<std::size_t>& damagedReplicas() const { return damaged_; }
    /// Returns the offsets that damaged replicas lack, and that neither another replica nor a repair brings back.
    const OffsetSet& lostForGood() const { return lostForGood_; }
    /// Tells whether some offsets that no replica has are transaction markers which a repair can write again.
    bool hasRewritableMarkers() const { return hasRewritableMarkers_; }

    /// A compacted log has fewer records than offsets. Without its files, the offsets are only an upper bound.
    /// Counts the records that this replica has at these offsets.
    RecordCount recordsAt(std::size_t replica, OffsetSpan offsets) const;
    /// Counts the records of the partition's history at these offsets, which must be intact on some replica.
    RecordCount recordsOfHistoryAt(const OffsetSet& offsets) const;

    /// Names the brokers of these replicas, or their directories if a node ID is unknown.
    Text brokersPhrase(const std::vector<std::size_t>& replicas) const;
    /// Counts the keys, and names the first.
    Text keysPhrase(const ExtraKeys& keys) const;
    /// Says in whole sentences where the records that `targets` lack are still intact, and which of them are nowhere.
    Text whereIntact(const std::vector<std::size_t>& targets) const;

    /// Starts a finding about the replica.
    FindingDraft draftAbout(std::size_t replica, const char* id, Severity severity) const;
    /// Makes the finding a loss: the replica can be elected, and the others would then truncate their logs to `cut`.
    void warnOfDiscard(FindingDraft& draft, std::size_t replica, Offset cut) const;
    /// Says what follows if the replica is a damaged or absent copy of the metadata log.
    void adviseOnMetadataLog(FindingDraft& draft, std::size_t replica) const;
    /// Asks for the assigned replicas that were not compared, if there are any, because they may have `lost`.
    void askForUnreadReplicas(FindingDraft& draft, const OffsetSet& lost) const;

private:
    bool hasIntact(std::size_t replica, OffsetSpan offsets) const;
    std::vector<std::size_t> completeSourcesFor(const std::vector<std::size_t>& targets) const;
    Text whatOthersHave(const std::vector<std::size_t>& targets) const;
    OffsetSet onlyInTieredStorage(const std::vector<std::size_t>& targets) const;
    bool lacksMajorityOfVoters() const;

    const PartitionReplicas& partition_;
    const ReplicaComparison& comparison_;
    const ReplicaDetails& details_;
    const PartitionOutcome outcome_;
    std::vector<std::size_t> damaged_;
    OffsetSet lostForGood_;
    OffsetSet correctable_; // intact on no replica, but in corrupt batches that a repair can correct
    bool hasRewritableMarkers_ = false;
};

} // namespace core
