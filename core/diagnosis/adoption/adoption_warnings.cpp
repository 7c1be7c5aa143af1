// Copying the best replica of each partition leaves some things behind. These checks are independent of each other:
//   - A -stray directory of an earlier topic with the same name is not adopted.
//   - An open transaction never ends without the old __transaction_state.
//   - Deleted records return without the old log start offset, which is stored outside the partition dir.
//   - The groups' commits still name the old topic IDs. This remains to be done after `place`.
//
// In an AdoptedPartition, `best` is the old replica that is to be adopted, and `targets` are the partition dirs of the
// new cluster that are to get it. Adoption::isCopiedIn() says that the user gave no old log dir: the only old files are
// those that somebody has already copied into the log dirs of the new cluster.

#include "core/diagnosis/adoption/adoption_warnings.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/adoption/adoption_findings.h"
#include "core/records/statistics/group_table.h"

namespace core {

namespace {

/// Whether the copy would serve records that the old cluster had deleted. The copy's log starts at its checkpoint or
/// its first segment, whichever is higher. False if the old checkpoint has no line for the partition.
bool startsBelowOldLogStart(const PartitionDir& copy, const PartitionDir& old)
{
    return copy.logStart() < old.logStartCheckpoint;
}

class AdoptionWarnings {
public:
    AdoptionWarnings(std::vector<FindingDraft>& warnings, const Case& kafkaCase, const Adoption& adoption,
                     const AdoptionPaths& paths, const RunContext& context)
        : warnings_(warnings)
        , case_(kafkaCase)
        , adoption_(adoption)
        , metadata_(*adoption.metadata)
        , paths_(paths)
        , context_(context)
        , newReplicas_(kafkaCase.directoriesOf(adoption.logDirs), adoption.metadata)
    {
    }

    void run()
    {
        checkLeftOutStrays();
        checkOpenTransactions();
        checkLogStartsLeftBehind();
        checkLogStartsWithoutCheckpoint();
        checkGroupCommits();
    }

private:
    /// A -stray directory has records of this topic name under another topic ID, so it is not adopted. Its records
    /// would be lost with the old disks, which is what the finding adopt-pending says. `place` does not touch that
    /// directory, so this is no reason to stop it.
    void checkLeftOutStrays()
    {
        const AdoptedPartitions affected = adoptedPartitionsWhere(
            adoption_, [](const AdoptedPartition& each) { return !each.leftOutStrayPath.empty(); });
        addFindingPerLogDir(warnings_, "adopt-pending", Severity::Loss, affected,
                            [](FindingDraft& finding, const AdoptedPartition& each) {
                                finding.variant("stray").fact("source", escapeName(each.leftOutStrayPath));
                            });
    }

    /// A coordinator aborts a transaction that times out only if __transaction_state has it.
    void checkOpenTransactions()
    {
        if (mayHaveOldTransactionState()) {
            return;
        }
        const AdoptedPartitions affected = adoptedPartitionsWhere(
            adoption_, [](const AdoptedPartition& each) { return !each.best.openTransactions.empty(); });
        addFindingPerLogDir(warnings_, "adopt-transactions", Severity::Degraded, affected,
                            [](FindingDraft& finding, const AdoptedPartition& each) {
                                finding.fact("producerId", *each.best.openTransactions.begin());
                            });
    }

    /// False only if the files show that the new cluster has no record of __transaction_state, and will get none.
    bool mayHaveOldTransactionState() const
    {
        const bool isBeingAdopted = std::ranges::any_of(adoption_.partitions, [](const AdoptedPartition& each) {
            return each.key.topic == kTransactionTopic && each.hasOldRecords();
        });
        if (isBeingAdopted) {
            return true;
        }

        const std::vector<std::int32_t> partitionsHere = newReplicas_.partitionsOf(kTransactionTopic);
        if (partitionsHere.empty()) {
            // The files of the other brokers are not at hand, and the old state may have been copied there.
            const bool isOnOtherBrokers = metadata_.topicNamed(kTransactionTopic) != nullptr;
            return isOnOtherBrokers;
        }
        return std::ranges::any_of(partitionsHere, [this](std::int32_t number) {
            const std::optional<PartitionDir> partition = newReplicas_.open({kTransactionTopic, number});
            const bool isUnreadable = !partition;
            return isUnreadable || partition->logBytes() > 0;
        });
    }

    /// The old files were copied by hand, and the old log dir that was given has a higher log start offset than the
    /// copy. `place` carries that offset over, even if it has no files left to copy.
    void checkLogStartsLeftBehind()
    {
        if (adoption_.isCopiedIn()) {
            return; // there is no old checkpoint to compare with
        }
        const AdoptedPartitions affected = adoptedPartitionsWhere(adoption_, [](const AdoptedPartition& each) {
            return std::ranges::any_of(each.targets, [&each](const AdoptedPartition::Target& target) {
                return target.holds == AdoptedPartition::Target::Holds::OldRecords &&
                       startsBelowOldLogStart(*target.files, each.best.files);
            });
        });
        addFindingPerLogDir(warnings_, "adopt-log-start", Severity::Wrong, affected,
                            [this](FindingDraft& finding, const AdoptedPartition& each) {
                                finding.fact("logStart", each.best.files.logStartCheckpoint.value_or(Offset{0}));
                                finding.phrase("place", commandFact(paths_.placeCommand(adoption_.oldInputs)));
                            });
    }

    void checkLogStartsWithoutCheckpoint()
    {
        const AdoptedPartitions affected = adoptedPartitionsWhere(
            adoption_, [this](const AdoptedPartition& each) { return inferredLogStartOf(each).has_value(); });

        // While the files are outside the new cluster nobody reads the deleted records, so the other steps go first.
        const Severity severity = adoption_.isCopiedIn() ? Severity::Wrong : Severity::Degraded;
        addFindingPerLogDir(warnings_, "adopt-log-start", severity, affected,
                            [this](FindingDraft& finding, const AdoptedPartition& each) {
                                finding.variant("inferred");
                                finding.fact("logStart", inferredLogStartOf(each).value_or(Offset{0}));
                                // The user adds one more --adopt, for the old log dir that still has the checkpoints.
                                finding.phrase(
                                    "check",
                                    commandFact(paths_.checkCommand(adoption_.oldInputs).add("--adopt OLD_LOG_DIR")));
                            });
    }

    /// Without the old checkpoints, only the first leader epoch tells that records were deleted, because deleting
    /// moves its start offset. Returns that offset if the log still has records below it.
    std::optional<Offset> inferredLogStartOf(const AdoptedPartition& partition) const
    {
        // With a line in a log start checkpoint, old or new, the offset is known and need not be inferred. If the old
        // checkpoints came along and have no such line, no records in these segments were deleted. A recovery point
        // shows that they came along, unless the files lie in a new log dir, whose checkpoints are the new cluster's.
        const PartitionDir& files = partition.best.files;
        const bool hasOldCheckpoints = files.recoveryPoint && !adoption_.isCopiedIn();
        if (files.logStartCheckpoint || hasOldCheckpoints) {
            return std::nullopt;
        }
        if (files.segments.empty() || !files.leaderEpochs || files.leaderEpochs->entries.empty()) {
            return std::nullopt;
        }

        // The message formats before Kafka 0.11 have no leader epoch, so such records always precede the first epoch.
        const Offset firstEpochStart = files.leaderEpochs->entries.front().startOffset;
        const std::optional<BatchHeader> firstBatch = glanceSegment(files, files.segments.front()).firstBatch;
        if (firstBatch && !firstBatch->isLegacy() && firstBatch->baseOffset < firstEpochStart) {
            return firstEpochStart;
        }
        return std::nullopt;
    }

    /// Since Kafka 4.1 a commit has the topic ID, and consumers with group.protocol=consumer ignore one with another.
    void checkGroupCommits()
    {
        // `created` is the time of the new cluster's first metadata record. It is unknown once that was deleted.
        if (!metadata_.quorum.created) {
            return; // old commits cannot be told from those of a topic that this cluster has created twice
        }

        std::set<std::string> groupIds;
        std::optional<PartitionDir> offsetsPartition; // of the first such group; the finding is shown there
        for (const Group& group : readGroups(newReplicas_, {}, context_).groups) {
            // `source` is the partition from which the group was read, and other internal topics have group state too.
            // `movedTo` is set if the coordinator looks for the group in another partition, and so never sees these
            // commits.
            const bool isCurrent = !group.removed && !group.movedTo && group.source.topic == kOffsetsTopic;
            if (!isCurrent || !hasCommitWithOldTopicId(group)) {
                continue;
            }
            groupIds.insert(group.id);
            if (!offsetsPartition) {
                offsetsPartition = newReplicas_.open(group.source);
            }
        }
        if (!offsetsPartition) {
            return;
        }

        FindingDraft& finding = warnings_.emplace_back("adopt-group-commits", Severity::Degraded);
        finding.logDir = static_cast<std::uint32_t>(case_.indexOf(offsetsPartition->directory.get()));
        finding.dir = offsetsPartition->dir;
        finding.fact("group", escapeName(*groupIds.begin())).fact("groups", groupIds.size());
        finding.phrase("command", commandFact(commitAgainCommand(groupIds)))
            .phrase("check", commandFact(paths_.checkCommand()));
    }

    bool hasCommitWithOldTopicId(const Group& group) const
    {
        for (const auto& [key, commit] : group.offsets) {
            // A negative offset stands for "no offset".
            const bool isFromOldCluster = commit.offset.value >= 0 && commit.time < *metadata_.quorum.created;
            const ClusterTopic* const newTopic = metadata_.topicNamed(key.topic);
            const bool namesOtherTopicId =
                !commit.topicId.empty() && newTopic != nullptr && newTopic->id != commit.topicId;
            if (isFromOldCluster && namesOtherTopicId) {
                return true;
            }
        }
        return false;
    }

    std::vector<FindingDraft>& warnings_;
    const Case& case_;
    const Adoption& adoption_;
    const ClusterState& metadata_; // of the new cluster
    const AdoptionPaths& paths_;
    const RunContext& context_;
    const LocalReplicas newReplicas_; // in the log dirs of the new cluster
};

} // namespace

void addAdoptionWarnings(std::vector<FindingDraft>& warnings, const Case& kafkaCase, const Adoption& adoption,
                         const AdoptionPaths& paths, const RunContext& context)
{
    AdoptionWarnings(warnings, kafkaCase, adoption, paths, context).run();
}

} // namespace core
