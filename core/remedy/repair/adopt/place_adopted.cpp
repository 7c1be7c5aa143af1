// Nothing here writes to disk. The changes are made on an overlay of each log dir, and the difference is the plan:
//   1. Refuse swapped arguments, and a new cluster that is not prepared.
//   2. Fill each empty replica with the files of the best old one, under the new topic ID. All brokers get the same
//      files, so none has to truncate whichever becomes the leader.
//   3. Carry the old log start offsets over, also to replicas that already have the old records.
//   4. Name the brokers that have replicas too but were not given.

#include "core/remedy/repair/adopt/place_adopted.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/broker/startup/start_model.h"
#include "core/diagnosis/adoption/adoption_check.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

using Target = AdoptedPartition::Target;

/// The files that are adopted. That excludes partition.metadata, and leftovers such as .deleted files.
bool isPartOfLog(const NamedFile& file)
{
    const FileKind kind = file.name.kind;
    const bool describesRecords =
        isSegmentKind(kind) || kind == FileKind::ProducerSnapshot || kind == FileKind::LeaderEpochCheckpoint;
    return describesRecords && file.name.state == FileState::Live;
}

/// Collects the changes to one log dir of the new cluster. Its functions throw Error.
class AdoptingLogDir {
public:
    explicit AdoptingLogDir(const std::shared_ptr<const Directory>& logDir)
        : stage_(logDir)
        , outcome_{stage_.overlay()}
    {
    }

    const RepairOutcome& outcome() const { return outcome_; }

    /// `target` must have no records.
    /// The partition must exist in the new cluster, which holds because a missing one is an obstacle.
    void fill(const AdoptedPartition& partition, const Target& target)
    {
        if (target.files) {
            removeEmptyLog(partition.dir(), *target.files);
        } else {
            orThrow(overlay().makeDirectory(partition.dir()));
        }
        copyOldLog(partition.dir(), partition.best.files);

        // With another topic ID than the cluster's, the broker would rename the directory to -stray.
        const std::string& newTopicId = partition.newTopic->id;
        const bool hasNewTopicId =
            target.files && target.files->metadata && target.files->metadata->topicId == newTopicId;
        if (!hasNewTopicId) {
            const std::string path = joinPath(partition.dir(), kPartitionMetadataFile);
            orThrow(overlay().write(path, writePartitionMetadata(newTopicId)));
        }

        // From 0, the next startup recovers the whole log, and the leader learns the high watermark anew.
        for (const char* const checkpoint : {kRecoveryPointFile, kHighWatermarkFile}) {
            stage_.setCheckpointLine(checkpoint, nameOf(partition), Offset{0});
        }
        outcome_.logChanged = true; // planChanges() then sees to it that the next startup runs log recovery
    }

    /// The log start offset is only ever raised, because lowering it would bring deleted records back.
    void carryLogStart(const AdoptedPartition& partition, const Target& target)
    {
        // A missing checkpoint line compares as lower than any offset.
        const std::optional<Offset> oldStart = partition.best.files.logStartCheckpoint;
        const std::optional<Offset> presentStart = target.files ? target.files->logStartCheckpoint : std::nullopt;
        if (oldStart <= presentStart) {
            return;
        }

        const bool changed = stage_.setCheckpointLine(kLogStartFile, nameOf(partition), oldStart);
        if (changed) {
            outcome_.notes.push_back(
                {kLogStartFile, std::nullopt, sentence(TR("Carry over the old log start offsets")),
                 sentence(TR("Without the old log start offsets, deleted records would reappear."))});
        }
    }

private:
    static PartitionDirName nameOf(const AdoptedPartition& partition)
    {
        return {partition.key.topic, partition.key.partition};
    }

    Overlay& overlay() const { return *stage_.overlay(); }

    /// The broker has created an empty segment and its own leader epochs, which do not fit the old log.
    void removeEmptyLog(const std::string& dir, const PartitionDir& empty)
    {
        for (const NamedFile& file : empty.files) {
            if (isPartOfLog(file)) {
                orThrow(overlay().unlink(joinPath(dir, file.entry.name)));
            }
        }
    }

    void copyOldLog(const std::string& dir, const PartitionDir& old)
    {
        const Text why =
            sentence(TR("No old replica is more complete than %1."), {arg::path(old.directory->displayPath(old.dir))});
        for (const NamedFile& file : old.files) {
            if (!isPartOfLog(file)) {
                continue;
            }
            const std::string path = joinPath(dir, file.entry.name);
            orThrow(overlay().write(path, orThrow(openFile(old, file.entry.name))));
            outcome_.watched.addSource(old, file.entry);
            // Kafka's retention goes by the file's time if the records have no timestamps.
            orThrow(overlay().setTime(path, file.entry.mtimeMs));
            outcome_.notes.push_back({path, file.name.base, sentence(TR("Copy the old file")), why});
        }
    }

    RepairStage stage_;
    RepairOutcome outcome_;
};

/// Returns the changes by index into Case::logDirs(). Throws Error.
std::map<std::size_t, AdoptingLogDir> changesFor(const Case& newCluster, const Adoption& adoption)
{
    std::map<std::size_t, AdoptingLogDir> changes;
    for (const AdoptedPartition& partition : adoption.partitions) {
        if (!partition.hasOldRecords()) {
            continue;
        }
        for (const Target& target : partition.targets) {
            changes.try_emplace(target.logDir, newCluster.logDirs()[target.logDir].directory);
            AdoptingLogDir& logDir = changes.at(target.logDir);

            // A target with other records would have been an obstacle, so the rest have the old records already.
            if (target.holds == Target::Holds::Nothing) {
                logDir.fill(partition, target);
            }
            logDir.carryLogStart(partition, target);
        }
    }
    return changes;
}

/// Returns the IDs of the brokers that must get old records too, but whose log dirs were not given.
std::set<std::int32_t> absentBrokersOf(const Case& newCluster, const Adoption& adoption)
{
    std::set<std::int32_t> nodeIds;
    for (const AdoptedPartition& partition : adoption.partitions) {
        // The test for null is only cautious, since a missing partition is an obstacle.
        if (partition.newPartition != nullptr && partition.hasOldRecords()) {
            nodeIds.insert(partition.newPartition->replicas.begin(), partition.newPartition->replicas.end());
        }
    }
    for (const std::size_t logDir : adoption.logDirs) {
        nodeIds.erase(newCluster.brokerOf(logDir).nodeId.value_or(-1));
    }
    return nodeIds;
}

/// Brokers on separate hosts get one `place` each, so an absent broker is a reminder and no reason to refuse.
void remindOfAbsentBrokers(RepairPlan& plan, const std::set<std::int32_t>& nodeIds)
{
    for (const std::int32_t nodeId : nodeIds) {
        Text reminder =
            sentence(TR("Broker %1 also has replicas. Give that broker the same files from the old cluster "
                        "before any broker starts; otherwise, it can cause the other replicas to be truncated."),
                     {arg::number(nodeId)});
        plan.omissions.push_back({.segment = std::nullopt, .file = "", .why = std::move(reminder)});
    }
}

/// Returns the refusal with the command that the user meant.
Error swappedArguments(const std::vector<CaseInput>& namedAsNew, const std::vector<CaseInput>& namedAsOld)
{
    const auto quotedPathOf = [](const CaseInput& input) {
        return shellPath(input.paths.empty() ? input.opened.directory->displayPath("") : input.paths.front());
    };
    std::string command = "seglens place";
    for (const CaseInput& input : namedAsOld) {
        command += ' ' + quotedPathOf(input);
    }
    for (const CaseInput& input : namedAsNew) {
        command += " --adopt " + quotedPathOf(input);
    }

    return makeError(Errc::Refused,
                     TR("you swapped the old and the new cluster: --adopt names the new one, whose "
                        "topics are empty. Name the new cluster first: %1"),
                     {arg::name(escapeName(command))});
}

} // namespace

Result<std::vector<RepairPlan>> planAdoption(const Case& newCluster, std::vector<CaseInput> oldInputs,
                                             const RunContext& context)
{
    if (looksSwapped(newCluster, oldInputs, context)) {
        return swappedArguments(newCluster.inputs(), oldInputs);
    }

    const std::optional<Adoption> adoption = adoptionOf(newCluster, std::move(oldInputs), context);
    if (context.stopRequested()) { // a scan that was stopped makes its replica look corrupt
        return Error{Errc::Cancelled, "cancelled while planning"};
    }
    if (!adoption || adoption->partitions.empty()) {
        return makeError(
            Errc::Refused,
            TR("adoption needs the log directories of a KRaft cluster, and old directories that contain partitions"));
    }

    const AdoptionPaths paths(newCluster, adoption->logDirs, workingDir().value_or(""));
    // Only the obstacle's sentence is used. The working directory matters for the steps, which are dropped.
    if (const std::optional<Text> obstacle =
            checkAdoption(newCluster, *adoption, /*workingDir=*/"", context).obstacle) {
        return makeError(Errc::Refused, TR("nothing was changed. %1 For the steps, run: %2"),
                         {*obstacle, arg::name(render(paths.checkCommand(adoption->oldInputs)))});
    }

    try {
        const std::string command = render(paths.placeCommand(adoption->oldInputs));
        std::vector<RepairPlan> plans;
        for (const auto& [index, logDir] : changesFor(newCluster, *adoption)) {
            plans.push_back(orThrow(planChanges(logDir.outcome(), "place", command, context)));
        }
        // A plan shows its warnings among its omissions. The reminder concerns all plans, and is given once, at the
        // end.
        if (!plans.empty()) {
            remindOfAbsentBrokers(plans.back(), absentBrokersOf(newCluster, *adoption));
        }
        undoTogether(plans); // only links the plans, so that one later undo reverts them all
        return plans;
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
