// An obstacle is a problem that would cost records if the old files were placed now, so `place --adopt` refuses while
// there is one. The user must remove the obstacles of step 1 before those of step 2:
//   1. Problems that no preparation of the new cluster solves: the old files are unreadable, scrubbed or corrupt, or
//   the new
//      partition has other records. These findings have their own advice, and hide the obstacles of step 2.
//   2. What the new cluster lacks: the topics, producer IDs above the old ones, a retention that keeps the old records,
//      and high enough leader epochs. These findings share one list of steps (kPrepareForAdoption), which alone decides
//      in which order the user acts.
//   3. Without an obstacle, replicas that are still empty get the step to run `place --adopt`.
// Problems that need not stop `place` follow the obstacles. Most of them are in adoption_warnings.cpp.
//
// The old files can be in two places. Usually they lie apart, in `Adoption::oldInputs`, and `place --adopt` will copy
// them. If `Adoption::isCopiedIn()`, there are no such inputs: somebody has copied old partition dirs into the new log
// dirs by hand. There is then nothing to place, so steps 1 and 3 are skipped.
//
// A target is a log dir of the new cluster that has the partition or is to get it. The words of a finding depend on its
// id and variant (catalogue/adoption_rows.cpp):
//   - adopt-pending: old records are not in the new cluster yet. Without a variant, they are ready to be placed. The
//     variants "unreadable", "scrubbed", "corrupt" and "occupied" say why they cannot be.
//   - adopt-topic: without a variant, a copied directory has the old topic ID. With "missing", the metadata lacks the
//     partition.

#include "core/diagnosis/adoption/adoption_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/broker/cleanup/retention.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/adoption/adoption_findings.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/adoption/adoption_warnings.h"
#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/storage/internal_topics/cluster_settings.h"

namespace core {

namespace {

using Holds = AdoptedPartition::Target::Holds;

/// Shell commands by the name of the {placeholder} that they fill in the steps (catalogue/adoption_rows.cpp).
using StepCommands = std::map<std::string, Command>;

/// A partition that is still to be created will begin with epoch 0.
std::int32_t newLeaderEpochOf(const AdoptedPartition& partition)
{
    return partition.newPartition != nullptr ? partition.newPartition->leaderEpoch : 0;
}

/// Returns by how much the old batches are ahead of the new partition's leader epoch.
std::int64_t epochsAheadOf(const AdoptedPartition& partition)
{
    return std::int64_t{partition.best.highestEpoch} - newLeaderEpochOf(partition);
}

void addEpochFacts(FindingDraft& finding, const AdoptedPartition& partition)
{
    finding.fact("epoch", partition.best.highestEpoch).fact("leaderEpoch", newLeaderEpochOf(partition));
}

/// Whether somebody has copied a directory in with its partition.metadata. The broker would rename it to -stray.
bool hasCopyWithOldTopicId(const AdoptedPartition& partition)
{
    if (partition.newPartition == nullptr) {
        return false;
    }
    return std::ranges::any_of(partition.targets, [&](const AdoptedPartition::Target& target) {
        return target.holds == Holds::OldRecords && target.files->metadata &&
               target.files->metadata->topicId != partition.newTopic->id;
    });
}

class AdoptionCheck {
public:
    AdoptionCheck(const Case& kafkaCase, const Adoption& adoption, const std::string& workingDir,
                  const RunContext& context)
        : case_(kafkaCase)
        , adoption_(adoption)
        , metadata_(*adoption.metadata)
        , paths_(kafkaCase, adoption.logDirs, workingDir)
        , context_(context.withoutProgress())
    {
    }

    AdoptionChecked run() &&
    {
        if (!adoption_.isCopiedIn()) {
            checkOldFilesCanBePlaced();
        }
        if (obstacles_.empty()) {
            checkNewCluster();
        }

        AdoptionChecked checked;
        finishInto(checked.findings, obstacles_);
        if (!checked.findings.empty()) {
            checked.obstacle = checked.findings.front().sentence;
        }
        finishInto(checked.findings, readyToPlace_);
        addAdoptionWarnings(warnings_, case_, adoption_, paths_, context_);
        finishInto(checked.findings, warnings_);
        return checked;
    }

private:
    static void finishInto(std::vector<Finding>& findings, std::vector<FindingDraft>& drafts)
    {
        for (FindingDraft& draft : drafts) {
            findings.push_back(std::move(draft).finish());
        }
    }

    AdoptedPartitions partitionsWhere(const std::function<bool(const AdoptedPartition&)>& test) const
    {
        return adoptedPartitionsWhere(adoption_, test);
    }

    void addObstacle(const char* id, Severity severity, const AdoptedPartitions& affected,
                     const DescribeAdopted& describe = {})
    {
        addFindingPerLogDir(obstacles_, id, severity, affected, describe);
    }

    void checkOldFilesCanBePlaced()
    {
        // What was not read may be the only replica of a partition, or the best one.
        if (adoption_.unreadOldFiles) {
            FindingDraft& finding = obstacles_.emplace_back("adopt-pending", Severity::Loss);
            finding.logDir = static_cast<std::uint32_t>(adoption_.logDirs.front());
            finding.variant("unreadable")
                .phrase("reason", sentence(TR("%1."), {arg::error(*adoption_.unreadOldFiles)}));
            return;
        }

        const AdoptedPartitions scrubbed =
            partitionsWhere([](const AdoptedPartition& each) { return !each.scrubbedPath.empty(); });
        addObstacle("adopt-pending", Severity::Loss, scrubbed, [](FindingDraft& finding, const AdoptedPartition& each) {
            finding.variant("scrubbed").fact("source", escapeName(each.scrubbedPath));
        });
        if (!obstacles_.empty()) {
            return; // the user must bring the original files, so other faults of these do not matter
        }

        const AdoptedPartitions corrupt =
            partitionsWhere([](const AdoptedPartition& each) { return each.best.needsRepair(); });
        addObstacle("adopt-pending", Severity::Loss, corrupt, [&](FindingDraft& finding, const AdoptedPartition& each) {
            const PartitionDir& files = each.best.files;
            finding.variant("corrupt").fact("source", escapeName(files.directory->displayPath(files.dir)));
            finding.phrase("checkOld", commandFact(paths_.checkOldFilesCommand(adoption_.oldInputs)));
            finding.phrase("check", commandFact(paths_.checkCommand(adoption_.oldInputs)));
        });

        // Placing the old files would overwrite these records.
        const AdoptedPartitions occupied = partitionsWhere([](const AdoptedPartition& each) {
            return each.hasOldRecords() && each.anyTargetHolds(Holds::OtherRecords);
        });
        addObstacle("adopt-pending", Severity::Loss, occupied,
                    [](FindingDraft& finding, const AdoptedPartition&) { finding.variant("occupied"); });
    }

    void checkNewCluster()
    {
        checkTopics();
        checkProducerIds();
        checkRetention();
        checkEpochsOfReplicatedPartitions();
        checkEpochsOfSingleReplicas();

        if (!obstacles_.empty()) {
            addStepsToObstacles();
        } else if (!adoption_.isCopiedIn()) {
            reportEmptyReplicas();
        }
    }

    /// A broker serves a partition only if the metadata has it, and under the topic ID of its directory.
    void checkTopics()
    {
        const AdoptedPartitions missing =
            partitionsWhere([](const AdoptedPartition& each) { return each.newPartition == nullptr; });
        if (!missing.empty()) {
            addObstacle("adopt-topic", Severity::Loss, missing,
                        [](FindingDraft& finding, const AdoptedPartition&) { finding.variant("missing"); });
            preparation_["create"] = Command::script(createTopicsCommand(missing, adoption_));
        }

        addObstacle("adopt-topic", Severity::Loss, partitionsWhere(hasCopyWithOldTopicId));
    }

    /// If a new producer gets the ID of an old one, the broker acknowledges its batches and drops them as duplicates.
    void checkProducerIds()
    {
        const AdoptedPartitions ahead = partitionsWhere(
            [this](const AdoptedPartition& each) { return each.best.highestProducerId >= metadata_.nextProducerId; });
        if (ahead.empty()) {
            return;
        }
        addObstacle("adopt-producer-id", Severity::Loss, ahead,
                    [&](FindingDraft& finding, const AdoptedPartition& each) {
                        finding.fact("producerId", each.best.highestProducerId)
                            .fact("nextProducerId", metadata_.nextProducerId);
                    });

        const auto highestIdOf = [](const AdoptedPartition* each) { return each->best.highestProducerId; };
        const AdoptedPartition* const furthestAhead = std::ranges::max(ahead, {}, highestIdOf);
        preparation_["skipIds"] = Command::script(skipProducerIdsCommand(furthestAhead->best.highestProducerId));
    }

    /// The old topic settings are lost, and the new topic's retention applies to the old records at the next start.
    void checkRetention()
    {
        const AdoptedPartitions expired =
            partitionsWhere([this](const AdoptedPartition& each) { return logStartAfterRetention(each).has_value(); });
        if (expired.empty()) {
            return;
        }
        addObstacle("adopt-retention", Severity::Loss, expired,
                    [&](FindingDraft& finding, const AdoptedPartition& each) {
                        finding.fact("keptFrom", logStartAfterRetention(each).value_or(Offset{0}));
                    });
        preparation_["keep"] = Command::script(keepRecordsCommand(expired));
    }

    /// Returns the first offset that the new topic's retention would keep, or nothing if it deletes no old record.
    std::optional<Offset> logStartAfterRetention(const AdoptedPartition& partition) const
    {
        // A topic that is still to be created will have its retention turned off by createTopicsCommand().
        if (partition.newTopic == nullptr || !partition.hasOldRecords()) {
            return std::nullopt;
        }

        // Retention stops at the high watermark, which will reach the end of the log in the new cluster. The old
        // cleaner checkpoint would suggest compaction, but only the new topic's policy counts.
        PartitionDir files = partition.best.files;
        files.highWatermark = partition.best.lastBatch->nextOffset();
        files.cleanerPoint.reset();

        // Each broker applies its own defaults, and the followers of one that has deleted records delete them too.
        // The first broker also stands for those that are not in the case.
        std::optional<Offset> logStart =
            logStartOnBroker(case_.brokerOf(adoption_.logDirs.front()), partition.key.topic, files);
        for (const AdoptedPartition::Target& target : partition.targets) {
            logStart = std::max(logStart, logStartOnBroker(case_.brokerOf(target.logDir), partition.key.topic, files));
        }
        return logStart;
    }

    std::optional<Offset> logStartOnBroker(const Broker& broker, const std::string& topic,
                                           const PartitionDir& files) const
    {
        const Settings settings = settingsOfTopic(broker.settings, &metadata_, topic, broker.nodeId);
        const Result<RetentionForecast> forecast = retentionForecast(files, settings, broker.time, context_);

        // The records below the log start offset had been deleted in the old cluster already.
        const auto isLost = [](const SegmentFate& fate) { return fate.goes && fate.rule != RetentionRule::LogStart; };
        // A forecast that fails is no obstacle, since it names no records to keep. Old files that lie apart and cannot
        // be read were reported as corrupt in step 1. Copied-in ones are in the log dirs, and are left to their
        // ordinary check.
        if (!forecast || std::ranges::none_of(forecast.value().segments, isLost)) {
            return std::nullopt;
        }
        return forecast.value().logStartAfter;
    }

    /// A follower accepts no batch with a higher epoch than the partition's, so it would never catch up.
    void checkEpochsOfReplicatedPartitions()
    {
        const AdoptedPartitions ahead = partitionsWhere([this](const AdoptedPartition& each) {
            return epochsAheadOf(each) > 0 && replicaCountOf(each, adoption_) > 1;
        });
        if (ahead.empty()) {
            return;
        }
        addObstacle("adopt-leader-epoch", Severity::Wrong, ahead, addEpochFacts);

        // An epoch equal to the highest old one would pass this check. One more election goes beyond it, so that new
        // batches do not share an epoch with old ones.
        const AdoptedPartition* const furthestAhead =
            std::ranges::max(ahead, {}, [](const AdoptedPartition* each) { return epochsAheadOf(*each); });
        preparation_["raiseEpochs"] = Command::script(raiseEpochsCommand(ahead));
        elections_ = epochsAheadOf(*furthestAhead) + 1;
    }

    /// A single replica has no follower to get stuck, and no other replica to elect. So its low epoch is no obstacle,
    /// although it can make consumers with old commits hang.
    /// A partition that is still to be created is left out. It has the obstacle adopt-topic, and the check after its
    /// creation gives this warning.
    void checkEpochsOfSingleReplicas()
    {
        const AdoptedPartitions ahead = partitionsWhere([](const AdoptedPartition& each) {
            return epochsAheadOf(each) > 0 && each.newPartition != nullptr && each.newPartition->replicas.size() == 1;
        });
        addFindingPerLogDir(warnings_, "adopt-leader-epoch", Severity::Degraded, ahead,
                            [](FindingDraft& finding, const AdoptedPartition& each) {
                                addEpochFacts(finding.variant("one-replica"), each);
                            });
    }

    void addStepsToObstacles()
    {
        // Preparing the cluster means starting it, which would harm old files that already lie in its log dirs. Those
        // must be moved out first, and the check after that prints the preparation.
        // Unlike isCopiedIn(), this also holds if the user has named the originals with --adopt, and has copied some of
        // them in too.
        const bool oldFilesAreInside = std::ranges::any_of(
            adoption_.partitions, [](const AdoptedPartition& each) { return each.anyTargetHolds(Holds::OldRecords); });
        if (oldFilesAreInside) {
            const AdoptionPaths::Move move = paths_.moveOldPartitions(adoption_);
            addSteps(obstacles_, kMoveAdoptedOut, {{"move", move.command}, {"check", move.nextCheck}});
        } else {
            preparation_["check"] = paths_.checkCommand(adoption_.oldInputs);
            addSteps(obstacles_, kPrepareForAdoption, preparation_);
            for (FindingDraft& finding : obstacles_) {
                finding.fact("elections", elections_);
            }
        }
    }

    void reportEmptyReplicas()
    {
        const AdoptedPartitions waiting = partitionsWhere(
            [](const AdoptedPartition& each) { return each.hasOldRecords() && each.anyTargetHolds(Holds::Nothing); });
        // The finding is about the whole log dir, since one `place` fills all its partitions.
        addFindingPerLogDir(readyToPlace_, "adopt-pending", Severity::Degraded, waiting,
                            [](FindingDraft& finding, const AdoptedPartition&) { finding.dir.clear(); });
        addSteps(readyToPlace_, kPlaceAdopted,
                 {{"place", paths_.placeCommand(adoption_.oldInputs)}, {"check", paths_.checkCommand()}});
    }

    void addSteps(std::vector<FindingDraft>& findings, const FindingText& steps, const StepCommands& commands) const
    {
        // Besides adding the steps, this sets what ranks the findings among the other problems of the case.
        //
        // advise() marks a finding as inferred if its texts ask the user for a confirmation, as kMoveAdoptedOut does.
        // Proven problems then come first, and their steps may start the cluster on the old files. So the mark is kept
        // only if all the evidence is a single partition that looks copied in. With several, or with old files that lie
        // apart, this is surely an adoption.
        const bool isDoubtful = adoption_.isCopiedIn() && adoption_.partitions.size() == 1;

        for (FindingDraft& finding : findings) {
            finding.advise(steps);
            finding.inferred = finding.inferred && isDoubtful;
            // `awaitsOldStrays`: the cluster has started on the old partitions and renamed them to -stray, and their
            // topics were created again, empty. Each -stray directory then has a finding of its own. Only with the
            // severity of a loss does this finding become the cause of that incident, so that the user gets the steps
            // of the adoption in place of theirs.
            if (adoption_.awaitsOldStrays) {
                finding.severity = Severity::Loss;
            }
            for (const auto& [placeholder, command] : commands) {
                finding.phrase(placeholder, commandFact(command));
            }
        }
    }

    const Case& case_;
    const Adoption& adoption_;
    const ClusterState& metadata_; // of the new cluster
    const AdoptionPaths paths_;
    const RunContext context_;

    std::vector<FindingDraft> obstacles_;
    std::vector<FindingDraft> readyToPlace_; // empty if there are obstacles
    std::vector<FindingDraft> warnings_;
    StepCommands preparation_; // a step of kPrepareForAdoption whose command is not here is left out
    std::int64_t elections_ = 0;
};

} // namespace

std::string proposeClusterId(std::string oldId)
{
    constexpr std::size_t kUuidLength = 22; // in Kafka's base64 form
    if (oldId.size() != kUuidLength) {
        return "NEW_CLUSTER_ID";
    }
    const std::string prefix = oldId.starts_with("new") ? "NEW" : "new";
    return oldId.replace(0, prefix.size(), prefix);
}

AdoptionChecked checkAdoption(const Case& kafkaCase, const Adoption& adoption, const std::string& workingDir,
                              const RunContext& context)
{
    return AdoptionCheck(kafkaCase, adoption, workingDir, context).run();
}

void offerAdoption(Finding& finding, const Case& kafkaCase, const std::string& workingDir)
{
    // Only findings about lost metadata have the variant "adopt". Among those, Trait::ComesFirst marks the ones whose
    // metadata still exists, in ZooKeeper or on a broker (lost_metadata.h). Their own steps lead back to that metadata,
    // which makes an adoption needless.
    if (!offersVariant(finding, "adopt") || finding.has(Trait::ComesFirst)) {
        return;
    }
    const std::vector<std::size_t> logDirs = logDirsWithoutMetadata(kafkaCase);
    if (logDirs.empty()) {
        return;
    }

    const std::string newClusterId = proposeClusterId(kafkaCase.brokerOf(finding.logDir).clusterId);
    const AdoptionPaths::Move move = AdoptionPaths(kafkaCase, logDirs, workingDir).moveLogDirs();

    FindingDraft draft(std::move(finding));
    draft.variant("adopt");
    draft.phrase("move", commandFact(move.command))
        .fact("newClusterId", escapeName(newClusterId))
        .phrase("check", commandFact(move.nextCheck));
    finding = std::move(draft).finish();
}

} // namespace core
