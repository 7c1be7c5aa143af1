// A broker with a spare disk moves partitions there (spare_disk.h). Otherwise enlarging the volume comes first, because
// it costs no data. The rest depends on how the disk is known:
//
//   seen to be full here      what can go (room_plan.h), and a check. Repairs wait for that check, which sees the room.
//   full by the collector     a command that lists the largest files, and a check on the broker's host.
//   only in the server log    the same listing, and then the repairs and the start. Another check would read the same
//                             log and could not see the room, so nothing waits for it.
//   too small for a replica   that the broker would fetch again: reassign it, and start.

#include "core/remedy/steps/rules/room_steps.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <set>

#include "core/case/commands/kafka_commands.h"
#include "core/case/configured_path.h"
#include "core/diagnosis/brokers/full_disk.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rules/room_plan.h"
#include "core/remedy/steps/rules/spare_disk.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

namespace {

Action listLargestFilesStep(const std::string& logDirPath)
{
    const Text text = sentence(TR("If you cannot enlarge the volume, delete old server logs or other files that are "
                                  "not Kafka data. Do not delete segments. This command lists the largest files."));
    return withCommand({.advice = text},
                       Command("sudo du -xak \"$(df -P %1 | sed -n \"2s/.*% *//p\")\" | sort -rn | head -n 20",
                               {word::path(logDirPath)}));
}

/// The steps for one finding fs-disk-full, without the stop and the check around them.
class FullDiskSteps {
public:
    FullDiskSteps(const CaseFacts& ofCase, const Finding& finding)
        : ofCase_(ofCase)
        , case_(ofCase.subject())
        , finding_(finding)
        , broker_(case_.brokerOf(finding.logDir))
        , path_(isCollected() && !ofCase.commands().isForOrigin() ? case_.logDirs()[finding.logDir].collectedPath
                                                                  : ofCase.commands().pathOfLogDir(finding.logDir))
    {
    }

    bool isCollected() const { return broker_.manifest != nullptr; }

    /// Whether the full disk may only be that of the machine to which the files were copied.
    bool mayBeCopy() const { return !isCollected() && !broker_.running && !isAtConfiguredPath(case_, finding_.logDir); }

    /// A broker that has taken this log dir offline needs a restart, and a restore needs a stop in any case.
    bool isInService() const
    {
        return broker_.wasRunning() && loggedFullDisk(case_, broker_) == nullptr && !lacksRoomToRestore(finding_);
    }

    Actions steps() const
    {
        if (lacksRoomToStart(finding_) && !isInService() && !isCollected()) {
            if (std::optional<Action> move = moveToSpareDisk(ofCase_, finding_.logDir)) {
                return {std::move(*move)};
            }
        }

        if (lacksRoomOnlyToFetch(finding_)) {
            return joinedActions({{enlargeStep()}, reassignAndStart()});
        }
        if (isCollected()) {
            return {enlargeStep(), listLargestFilesStep(path_)};
        }
        const RoomRequest request{
            .logDir = finding_.logDir, .missingBytes = missingBytesOf(finding_), .isInService = isInService()};
        return joinedActions({{enlargeStep()}, stepsOfPlan(planRoom(case_, ofCase_.assessment(), request))});
    }

private:
    Action enlargeStep() const
    {
        return {.advice = sentence(TR("Enlarge the volume of %1. It needs at least %2 more, plus room "
                                      "for new records."),
                                   {arg::path(path_), arg::fileSize(missingBytesOf(finding_))})};
    }

    Actions stepsOfPlan(const RoomPlan& plan) const
    {
        Actions all;
        if (std::optional<Action> unneeded = deleteUnneededStep(plan)) {
            all.push_back(std::move(*unneeded));
        }
        switch (plan.rest) {
        case RoomPlan::Rest::Nothing:
            break;
        case RoomPlan::Rest::FindOtherFiles:
            all.push_back(listLargestFilesStep(path_));
            break;
        case RoomPlan::Rest::RemoveReplicas:
            all.push_back(removeReplicasStep(plan.replicas));
            break;
        case RoomPlan::Rest::MoveReplicas:
            all.push_back(moveReplicasStep(plan.replicas));
            break;
        case RoomPlan::Rest::LowerRetention:
            all.push_back(lowerRetentionStep(plan));
            break;
        }
        return all;
    }

    std::optional<Action> deleteUnneededStep(const RoomPlan& plan) const
    {
        std::vector<Text> parts;
        Command commands;
        if (plan.pendingDeletionBytes > 0) {
            parts.push_back(
                sentence(TR("segments that are pending deletion (%1)"), {arg::fileSize(plan.pendingDeletionBytes)}));
            commands.andThen(Command("find %1 -maxdepth 2 \\( -type f -name '*.deleted' -o -type d -name "
                                     "'*-[0-9]*.*-delete' \\) -prune -exec rm -r {} +",
                                     {word::path(path_ + '/')}));
        }
        if (plan.rotatedLogs.bytes > 0) {
            parts.push_back(sentence(TR("the rotated server logs (%1)"), {arg::fileSize(plan.rotatedLogs.bytes)}));
            commands.andThen(Command("rm %1", {wordsOfFiles(plan.rotatedLogs)}));
        }
        if (plan.currentLogs.bytes > 0) {
            parts.push_back(
                sentence(TR("the contents of the current server logs (%1)"), {arg::fileSize(plan.currentLogs.bytes)}));
            commands.andThen(Command("truncate -s 0 %1", {wordsOfFiles(plan.currentLogs)}));
        }
        if (commands.empty()) {
            return std::nullopt;
        }
        const Text text = sentence(TR("If you cannot enlarge the volume, delete %1."), {listPhrase(parts)});
        const Text keep =
            sentence(TR("The broker does not need them. Copy what you want to keep to another disk first."));
        return withCommand({.advice = text, .caveats = {caveat::Quoted{keep}}}, commands);
    }

    static CommandWords wordsOfFiles(const RemovableFiles& files)
    {
        return word::quoted(fmt::format("{}", fmt::join(files.words, " ")));
    }

    static CommandWords wordsOfDirs(const std::string& parent, std::vector<std::string> dirs)
    {
        for (std::string& dir : dirs) {
            dir = joinPath(parent, dir);
        }
        return word::paths(dirs);
    }

    /// A start would fetch the replicas again and fill the disk. The next check has the command that prevents it.
    Action removeReplicasStep(const RemovableFiles& replicas) const
    {
        const Text text = sentence(TR("If you cannot enlarge the volume, remove this broker's whole copy of %1 "
                                      "(%2). Do not start the broker before the next check."),
                                   {namesPhrase(replicas.words), arg::fileSize(replicas.bytes)});
        const Text reason = sentence(TR("It cannot become leader, and the in-sync replicas have all its records."));
        Action step{.advice = text, .caveats = {caveat::Quoted{reason}}, .kind = StepSpec::Hold};
        for (const std::string& dir : replicas.words) {
            step.removes.push_back({.logDir = finding_.logDir, .dir = dir});
        }
        return withCommand(step, Command("rm -r %1", {wordsOfDirs(path_, replicas.words)}));
    }

    /// The partitions stay in their log dir, so they keep their checkpoints and the clean shutdown file applies.
    Action moveReplicasStep(const RemovableFiles& replicas) const
    {
        // With "/." mv fails if the folder does not exist. Otherwise it would rename the partition to that name.
        const Command move(
            "mv %1 OTHER_DISK/. && ln -s %2 %3",
            {wordsOfDirs(path_, replicas.words), wordsOfDirs("OTHER_DISK", replicas.words), word::path(path_ + '/')});
        const Text text =
            sentence(TR("If you cannot enlarge the volume, move %1 (%2) to another disk and leave a symlink. Do not "
                        "delete segments."),
                     {namesPhrase(replicas.words), arg::fileSize(replicas.bytes)});
        const Text place = sentence(TR("OTHER_DISK is the absolute path of a folder there, outside log.dirs."));
        return withCommand({.advice = text, .caveats = {caveat::Quoted{place}}}, move);
    }

    static Action lowerRetentionStep(const RoomPlan& plan)
    {
        const Text text =
            sentence(TR("If you cannot enlarge the volume, limit each partition of %1 to %2, and wait "
                        "until the broker has deleted the older segments. That frees %3 here."),
                     {arg::path(plan.topic), arg::fileSize(plan.retentionBytes), arg::fileSize(plan.freedByRetention)});
        return withCommand({.advice = text,
                            .loses = sentence(TR("The oldest records of %1, on all replicas: up to %2 "
                                                 "unexpired ones of the partitions on this disk."),
                                              {arg::path(plan.topic), arg::count(plan.unexpiredRecords)})},
                           alterTopicCommand(plan.topic, fmt::format("retention.bytes={}", plan.retentionBytes)));
    }

    /// Returns the partition's entry in a reassignment that leaves out this broker.
    std::optional<std::string> reassignmentOf(const std::string& dir) const
    {
        const std::vector<SurveyedPartition>& all = ofCase_.assessment().replicas;
        const auto surveyed =
            std::ranges::find_if(all, [&dir](const SurveyedPartition& each) { return each.partition.name == dir; });
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (surveyed == all.end() || !surveyed->partition.assignment || !name || !broker_.nodeId ||
            dir == kClusterMetadataDir) {
            return std::nullopt;
        }
        std::vector<std::int32_t> nodes = surveyed->partition.assignment->state.replicas;
        std::erase(nodes, *broker_.nodeId);
        return fmt::format("{{\"topic\":\"{}\",\"partition\":{},\"replicas\":[{}]}}", name->topic, name->partition,
                           fmt::join(nodes, ","));
    }

    Actions reassignAndStart() const
    {
        std::vector<GrowingReplica> growing = growingReplicasOf(finding_.logDir, ofCase_.assessment().replicas);
        std::ranges::stable_sort(growing, std::greater<>(), &GrowingReplica::bytes);
        std::vector<std::string> dirs;
        std::vector<std::string> entries;
        std::uint64_t spared = 0;
        for (const GrowingReplica& replica : growing) {
            const bool isWanted = replica.isFetched && spared < missingBytesOf(finding_);
            if (const std::optional<std::string> entry = isWanted ? reassignmentOf(replica.dir) : std::nullopt) {
                dirs.push_back(replica.dir);
                entries.push_back(*entry);
                spared += replica.bytes;
            }
        }
        if (entries.empty()) {
            return {listLargestFilesStep(path_)};
        }

        const TextArg node = arg::number(*broker_.nodeId);
        const std::string json = fmt::format("{{\"version\":1,\"partitions\":[{}]}}", fmt::join(entries, ","));
        const Text later = sentence(TR("Add the replica again on a broker with free space."));
        Action reassign{
            .advice = sentence(
                TR("If you cannot enlarge the volume, first reassign %1 away from broker %2. For that, start the "
                   "other brokers that are stopped."),
                {namesPhrase(dirs), node}),
            .caveats = {caveat::Quoted{later}},
            .kind = StepSpec::Start};
        setCommand(reassign, Command("echo %1 > reassign.json && kafka-reassign-partitions.sh --bootstrap-server "
                                     "HOST:PORT --reassignment-json-file reassign.json --execute",
                                     {word::value(json)}));
        if (broker_.wasRunning()) {
            return {reassign};
        }
        return {reassign,
                Action{.advice = sentence(TR("Start broker %1."), {node}), .needsCluster = true, .startsBroker = true}};
    }

    const CaseFacts& ofCase_;
    const Case& case_;
    const Finding& finding_;
    const Broker& broker_;
    std::string path_; // of the log dir on the broker's host, not quoted
};

Actions stepsForMeasuredDisks(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    Actions work;
    std::set<std::size_t> stopped;
    std::set<std::pair<const CollectorManifest*, std::string>> disks;
    bool isAnyHere = false;
    bool mayAllBeCopies = true;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& finding = ofCase.finding(occurrence->cause);
        const FullDiskSteps ofDisk(ofCase, finding);
        mayAllBeCopies = mayAllBeCopies && ofDisk.mayBeCopy();
        if (!ofDisk.isCollected()) {
            isAnyHere = true;
            if (!ofDisk.isInService()) {
                stopped.insert(ofCase.subject().logDirs()[finding.logDir].broker);
            }
        }

        // Several log dirs can share a disk, on which room is made once.
        const std::optional<FileSystem> disk = fileSystemForStartup(ofCase.subject(), finding.logDir);
        const CollectorManifest* const host = ofCase.subject().brokerOf(finding.logDir).manifest.get();
        if (disks.emplace(host, disk ? disk->id : std::string()).second) {
            work = joinedActions({work, ofDisk.steps()});
        }
    }

    // What would be deleted from a copy is the evidence, and the broker would gain nothing.
    if (mayAllBeCopies) {
        work.insert(work.begin(),
                    Action{.advice = sentence(
                               TR("If these files are a copy, the full disk is on this machine. In that case, "
                                  "delete nothing. Move the copy to a disk with free space and check it there."))});
    }

    if (lacksRoomOnlyToFetch(incident.cause())) {
        return work;
    }
    if (ofCase.commands().isForOrigin()) {
        // Whether the startup fits on the disk is only known from a preview on the host.
        work.front().changesLogDir = true;
    } else if (!isAnyHere) {
        work.push_back({.advice = sentence(TR("Check again on the broker's host, or run seglens-collect "
                                              "again. These files only show the disk as it was."))});
        return work;
    }

    // The mark of the repairs puts the work before them.
    const Action stop{.kind = StepSpec::Stop, .brokers = {stopped.begin(), stopped.end()}};
    return joinedActions(
        {stopped.empty() ? Actions() : Actions{stop}, work, give::repair(incident), give::check(incident)});
}

/// Names the brokers whose server logs report the full disk, if the case has several brokers and all those are in it.
Text whereDiskWasFull(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    std::set<std::int32_t> nodes;
    for (const Incident* const occurrence : incident.occurrences()) {
        // A finding from the log of a broker outside the case is filed under the first log directory.
        const Broker& broker = subject.brokerOf(incident.ofCase().finding(occurrence->cause).logDir);
        const bool isAuthor = loggedFullDisk(subject, broker) != nullptr;
        if (subject.brokers().size() == 1 || !isAuthor || !broker.nodeId) {
            return sentence(TR("the broker's host"));
        }
        nodes.insert(*broker.nodeId);
    }
    return nodesPhrase(std::vector<std::int32_t>(nodes.begin(), nodes.end()));
}

std::optional<Action> moveOffLoggedDisk(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    const std::size_t logDir = incident.cause().logDir;
    const bool isOneKnownDisk =
        incident.occurrences().size() == 1 && loggedFullDisk(subject, subject.brokerOf(logDir)) != nullptr;
    return isOneKnownDisk ? moveToSpareDisk(incident.ofCase(), logDir) : std::nullopt;
}

Actions stepsForLoggedFullDisk(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const auto isDiskKnown = [&ofCase](const Incident* occurrence) {
        return fileSystemOf(ofCase.subject(), ofCase.finding(occurrence->cause).logDir).has_value();
    };

    // A known disk that is still full has a finding of its own, so here it has room.
    Actions work;
    if (std::ranges::all_of(incident.occurrences(), isDiskKnown)) {
        const std::string path = ofCase.subject().logDirs()[incident.cause().logDir].collectedPath;
        const bool namesFilesAtHand = path.empty() || ofCase.commands().isForOrigin();
        const std::string logDir = namesFilesAtHand ? ofCase.commands().pathOfLogDir(incident.cause().logDir) : path;
        work.push_back(
            {.advice = sentence(TR("The disk has free space again. If nobody has freed space since the failure, the "
                                   "broker ran out of inodes or quota. This command shows the free inodes."))});
        setCommand(work.back(), Command("df -i %1", {word::path(logDir)}));
    } else if (std::optional<Action> move = moveOffLoggedDisk(incident)) {
        return joinedActions({give::stop(incident), {*move}, give::repair(incident), give::startAfterChange(incident)});
    } else {
        work.push_back(
            {.advice = sentence(TR("Enlarge the volume on %1, unless space has been freed since the error was "
                                   "logged. On a full disk, log recovery in Kafka 4.x can empty a segment."),
                                {whereDiskWasFull(incident)})});
        const std::size_t logDir = incident.cause().logDir;
        const bool isPathKnown = ofCase.commands().isForOrigin() &&
                                 loggedFullDisk(ofCase.subject(), ofCase.subject().brokerOf(logDir)) != nullptr;
        work.push_back(listLargestFilesStep(isPathKnown ? ofCase.commands().pathOfLogDir(logDir) : "LOG_DIR"));
    }

    // The closing check of the repairs starts the broker, and a check with its new log would repeat that command.
    if (incident.isLoggedBesideRepairs() || !incident.repairs().empty()) {
        return joinedActions({give::stop(incident), work, give::repair(incident), give::check(incident)});
    }
    for (const StepSpec& spec : incident.cause().stepsFrom->steps) {
        if (spec.kind == StepSpec::Recheck) {
            appendCatalogueStep(work, spec, incident.cause(), incident);
        }
    }
    return work;
}

} // namespace

Actions give::makeRoom(const IncidentFacts& incident)
{
    return incident.cause().has(Trait::Logged) ? stepsForLoggedFullDisk(incident) : stepsForMeasuredDisks(incident);
}

} // namespace core
