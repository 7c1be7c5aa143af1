#include "core/repair/adopt/place_adopted.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/health/adoption/adoption_check.h"
#include "core/health/adoption/adoption_commands.h"
#include "core/repair/plan_changes.h"
#include "core/segment/file_roles.h"
#include "core/start/start_model.h"

namespace core {

namespace {

bool isPartOfLog(const NamedFile& file)
{
    const FileKind kind = file.name.kind;
    return file.name.state == FileState::Live &&
           (isSegmentKind(kind) || kind == FileKind::ProducerSnapshot || kind == FileKind::LeaderEpochCheckpoint);
}

/// The changes to one log dir. Its functions throw Error.
class AdoptingLogDir {
public:
    explicit AdoptingLogDir(const std::shared_ptr<const Directory>& logDir)
        : stage_(logDir)
        , outcome_{stage_.overlay()}
    {
    }

    const RepairOutcome& outcome() const { return outcome_; }

    void fill(const AdoptedPartition& partition, const AdoptedPartition::Target& target)
    {
        Overlay& after = *outcome_.after;
        const std::string dir = partition.dir();
        const PartitionDir& old = partition.best.files;
        if (!target.files) {
            orThrow(after.makeDirectory(dir));
        }
        for (const NamedFile& file : target.files ? target.files->files : std::vector<NamedFile>()) {
            if (isPartOfLog(file)) {
                orThrow(after.unlink(joinPath(dir, file.entry.name)));
            }
        }
        const Text why = sentence(CORE_TEXT("core", "No old replica is more complete than %1."),
                                  {arg::path(old.directory->displayPath(old.dir))});
        for (const NamedFile& file : old.files) {
            if (isPartOfLog(file)) {
                const std::string path = joinPath(dir, file.entry.name);
                orThrow(after.write(path, orThrow(openFile(old, file.entry.name))));
                orThrow(after.setTime(path, file.entry.mtimeMs));
                outcome_.notes.push_back({path, file.name.base, sentence(CORE_TEXT("core", "Copy the old file")), why});
            }
        }
        if (!target.files || !target.files->metadata || target.files->metadata->topicId != partition.topic->id) {
            orThrow(after.write(joinPath(dir, kPartitionMetadataFile), writePartitionMetadata(partition.topic->id)));
        }
        // From 0, the next startup recovers the whole log, and the leader learns the high watermark anew.
        for (const char* const file : {kRecoveryPointFile, kHighWatermarkFile}) {
            stage_.setCheckpointLine(file, nameOf(partition), Offset{0});
        }
        outcome_.logChanged = true;
    }

    void carryLogStart(const AdoptedPartition& partition, const AdoptedPartition::Target& target)
    {
        const std::optional<Offset> start = partition.best.files.logStartCheckpoint;
        if (start > (target.files ? target.files->logStartCheckpoint : std::nullopt) &&
            stage_.setCheckpointLine(kLogStartFile, nameOf(partition), start)) {
            outcome_.notes.push_back({kLogStartFile, std::nullopt,
                                      sentence(CORE_TEXT("core", "Carry over the old log start offsets")),
                                      sentence(CORE_TEXT("core", "Without them, deleted records would return."))});
        }
    }

private:
    static PartitionDirName nameOf(const AdoptedPartition& partition)
    {
        return {partition.key.topic, partition.key.partition};
    }

    RepairStage stage_;
    RepairOutcome outcome_;
};

/// The assigned brokers whose log dirs were not given.
std::set<std::int32_t> absentBrokersOf(const Case& subject, const Adoption& adoption)
{
    std::set<std::int32_t> nodes;
    for (const AdoptedPartition& partition : adoption.partitions) {
        if (partition.state != nullptr && partition.best.last) {
            nodes.insert(partition.state->replicas.begin(), partition.state->replicas.end());
        }
    }
    for (const std::size_t logDir : adoption.logDirs) {
        nodes.erase(subject.brokerOf(logDir).nodeId.value_or(-1));
    }
    return nodes;
}

std::map<std::size_t, AdoptingLogDir> changesFor(const Case& subject, const Adoption& adoption)
{
    std::map<std::size_t, AdoptingLogDir> logDirs;
    for (const AdoptedPartition& partition : adoption.partitions) {
        for (const AdoptedPartition::Target& target : partition.targets) {
            if (!partition.best.last) {
                continue;
            }
            AdoptingLogDir& logDir =
                logDirs.try_emplace(target.logDir, subject.logDirs()[target.logDir].directory).first->second;
            if (target.holds == AdoptedPartition::Target::Holds::Nothing) {
                logDir.fill(partition, target);
            }
            logDir.carryLogStart(partition, target);
        }
    }
    return logDirs;
}

Error swappedArguments(const Case& subject, const std::vector<CaseInput>& old)
{
    std::string command = "seglens place";
    for (const auto& [inputs, option] : {std::pair(&old, " "), std::pair(&subject.inputs(), " --adopt ")}) {
        for (const CaseInput& input : *inputs) {
            command.append(option).append(
                shellPath(input.paths.empty() ? input.opened.directory->displayPath("") : input.paths.front()));
        }
    }
    return makeError(Errc::Refused,
                     CORE_TEXT("core", "you swapped the old and the new cluster: --adopt names the new one, whose "
                                       "topics are empty. Name the new cluster first: %1"),
                     {arg::name(escapeName(command))});
}

} // namespace

Result<std::vector<RepairPlan>> planAdoption(const Case& subject, std::vector<CaseInput> old, const RunContext& context)
{
    if (looksSwapped(subject, old, context)) {
        return swappedArguments(subject, old);
    }
    const std::optional<Adoption> adoption = adoptionOf(subject, std::move(old), context);
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "cancelled while planning"};
    }
    if (!adoption || adoption->partitions.empty()) {
        return makeError(Errc::Refused, CORE_TEXT("core", "adoption needs the log dirs of a KRaft cluster, and old "
                                                          "directories with partitions"));
    }
    const AdoptionPaths paths(subject, adoption->logDirs, workingDir().value_or(""));
    if (const std::optional<Text> obstacle = checkAdoption(subject, *adoption, {}, context).obstacle) {
        return makeError(Errc::Refused, CORE_TEXT("core", "nothing was changed. %1 For the steps, run: %2"),
                         {arg::text(*obstacle), arg::name(paths.command("check", adoption->old))});
    }
    try {
        std::vector<RepairPlan> plans;
        for (const auto& [index, logDir] : changesFor(subject, *adoption)) {
            plans.push_back(
                orThrow(planChanges(logDir.outcome(), "place", paths.command("place", adoption->old), context)));
        }
        for (const std::int32_t node : plans.empty() ? std::set<std::int32_t>() : absentBrokersOf(subject, *adoption)) {
            plans.back().omissions.push_back(
                {std::nullopt,
                 {},
                 sentence(CORE_TEXT("core", "Broker %1 has replicas too. Give it the same old files before any broker "
                                            "starts, or it can make the others truncate."),
                          {arg::number(node)})});
        }
        undoTogether(plans);
        return plans;
    } catch (const Error& error) {
        return error;
    }
}

} // namespace core
