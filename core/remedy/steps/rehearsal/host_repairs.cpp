// One command on the files at hand can repair all brokers from each other. A host has only its own files, so the
// command is divided:
//   1. The difference between the states around the rehearsal shows what changes on each broker (HostChanges).
//   2. The partitions of a broker are grouped by what their command needs: topic settings that the host's files do not
//      have, and fetched copies of the other replicas, which --as-peers puts in the place of those brokers' files.
//   3. Each group gets a command with --partition. A fault of a root file needs one without.
// The command for a lone broker keeps the options with which it was tried.

#include "core/remedy/steps/rehearsal/host_repairs.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/case/option_words.h"
#include "core/case/origin_commands.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/repair/planner/loss_bound.h"
#include "core/remedy/steps/command_lines/fetch_copies.h"
#include "core/remedy/steps/procedure/repair_words.h"
#include "core/remedy/steps/rehearsal/loss_text.h"
#include "core/remedy/steps/rehearsal/repair_bounds.h"
#include "core/remedy/steps/rehearsal/repair_candidate.h"
#include "core/remedy/steps/rehearsal/segment_rebuilds.h"

namespace core {

namespace {

/// What a repair does on one broker.
struct HostChanges {
    std::map<std::string, std::size_t> partitions = {}; // with the index of their log dir
    std::set<std::string> withChangedLog = {};
    bool repairsRootFile = false;
    RepairPlan losses = {}; // only `lost` and `transactions` are set
};

/// What the partitions of one command have in common.
struct CommandNeeds {
    std::set<std::size_t> sources = {}; // the log dirs of the other replicas, if it compares them
    std::string topicSettings = {};     // options
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const CommandNeeds&, const CommandNeeds&) = default;
};

/// Returns the broker whose host has this log dir. Two copies of one broker get one command.
std::size_t brokerOnHost(const CaseCommands& commands, std::size_t logDir)
{
    const std::size_t broker = commands.subject().logDirs()[logDir].broker;
    return commands.origins()[broker].sameHostAs.value_or(broker);
}

void addChangesOfLogDir(HostChanges& changes, std::size_t logDir, const RepairOutcome& earlier,
                        const RepairOutcome& now)
{
    for (std::size_t i = earlier.notes.size(); i < now.notes.size(); ++i) {
        const std::string& path = now.notes[i].path;
        const std::string dir = path.substr(0, path.find('/'));
        if (parsePartitionDirName(dir)) {
            changes.partitions[dir] = logDir;
        }
        if (path.ends_with(".log")) {
            changes.withChangedLog.insert(dir);
        }
    }
    const std::size_t known = changes.losses.lost.size();
    addLossesSince(earlier, now, changes.losses);
    for (const LostRange& range : std::span(changes.losses.lost).subspan(known)) {
        changes.partitions[range.dir] = logDir;
    }
}

std::map<std::size_t, HostChanges> rehearsedChanges(const TriedRepair& tried, const CaseCommands& commands)
{
    const RepairOutcome unchanged;
    std::map<std::size_t, HostChanges> byBroker;
    for (const auto& [logDir, work] : tried.after->work()) {
        const auto& workBefore = tried.before->work();
        const RepairOutcome& earlier = workBefore.contains(logDir) ? workBefore.at(logDir).made() : unchanged;
        if (work.made().notes.size() > earlier.notes.size() || work.made().lost != earlier.lost) {
            addChangesOfLogDir(byBroker[brokerOnHost(commands, logDir)], logDir, earlier, work.made());
        }
    }
    return byBroker;
}

std::map<std::size_t, HostChanges> assumedChanges(const TriedRepair& tried, const CaseCommands& commands)
{
    std::map<std::size_t, HostChanges> byBroker;
    for (const Finding* const problem : tried.problems) {
        HostChanges& changes = byBroker[brokerOnHost(commands, problem->logDir)];
        changes.losses.lost = tried.step.lost;
        const std::string dir = rawName(lastName(problem->dir));
        if (parsePartitionDirName(dir)) {
            changes.partitions[dir] = problem->logDir;
        }
        if (repairConcernsBatches(*problem)) {
            changes.withChangedLog.insert(dir);
        }
    }
    return byBroker;
}

std::map<std::size_t, HostChanges> changesByBroker(const TriedRepair& tried, const CaseCommands& commands)
{
    auto byBroker = tried.after != nullptr ? rehearsedChanges(tried, commands) : assumedChanges(tried, commands);
    for (auto& [broker, changes] : byBroker) {
        changes.repairsRootFile = changes.partitions.empty();
        for (const Finding* const problem : tried.problems) {
            // The repair of a partition corrects its lines in the checkpoints too.
            const std::string lineOf = lastName(problem->lineOf);
            const bool isOutsidePartitions = !parsePartitionDirName(lastName(problem->dir)) &&
                                             !changes.withChangedLog.contains(lineOf) &&
                                             !tried.step.repair->partitions.contains(lineOf);
            if (isOutsidePartitions && brokerOnHost(commands, problem->logDir) == broker) {
                changes.repairsRootFile = true;
            }
        }
    }
    return byBroker;
}

/// Returns the options for the values in `settings` that differ from those in `base`.
std::string differingSettingWords(const Settings& settings, const Settings& base)
{
    const std::vector<SettingValue> values = settingValues(settings);
    const std::vector<SettingValue> ofBase = settingValues(base);
    std::string words;
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (values[i].value != ofBase[i].value) {
            words += optionWords("config", fmt::format("{}={}", values[i].name, values[i].value));
        }
    }
    return words;
}

bool getsBatchesOfPeers(const SurveyedPartition& surveyed, std::size_t logDir)
{
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        if (surveyed.partition.replicas[i].logDir == logDir && !surveyed.comparison.needs[i].fills.empty()) {
            return true;
        }
    }
    return false;
}

/// Names a path of --replica without telling where the user keeps it.
Text nameOfCopy(const std::string& path, const Case& subject)
{
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const std::optional<std::int32_t> node = subject.brokers()[logDir.broker].nodeId;
        if (node && logDir.directory->diskPath() == parentPath(path)) {
            return sentence(TR("%1 (%2)"), {arg::path(lastName(path)), nodesPhrase({*node})});
        }
    }
    return addedCopyPhrase(path);
}

/// The added copies are on this machine, and nobody knows yet where they will be on the host.
void askForCopiesOnHost(Action& step, RepairRequest& request, const Case& subject)
{
    std::vector<Text> meanings;
    for (std::string& path : request.replicas) {
        const std::string placeholder = placeholderOfCopy(meanings.size(), request.replicas.size());
        meanings.push_back(sentence(TR("%1 stands for %2"), {arg::name(placeholder), nameOfCopy(path, subject)}));
        path = placeholder;
    }
    step.caveats.emplace_back(caveat::kBringCopies.with({arg::text(listPhrase(meanings, meanings.size()))}));
    step.takesCopy = true;
}

/// Writes the steps of one repair for one broker.
class HostRepair {
public:
    HostRepair(const TriedRepair& tried, const CaseCommands& commands, std::size_t broker, const HostChanges& changes)
        : tried_(tried)
        , commands_(commands)
        , case_(commands.subject())
        , origins_(commands.origins())
        , index_(broker)
        , broker_(case_.brokers()[broker])
        , origin_(origins_[broker])
        , changes_(changes)
    {
    }

    void appendTo(Actions& steps, const Assessment& assessment) const
    {
        // The broker's user cannot take files back from root.
        const auto isOnThisBroker = [this](const Finding* each) {
            return brokerOnHost(commands_, each->logDir) == index_;
        };
        const auto hasWrongOwner = [&](const Finding* each) {
            return isOnThisBroker(each) && each->repair.verb == RepairVerb::Permissions;
        };
        if (const auto owners = std::ranges::count_if(tried_.problems, hasWrongOwner); owners > 0) {
            steps.push_back(servingRepair(ownershipAction(hostOf(index_))));
            if (owners == std::ranges::count_if(tried_.problems, isOnThisBroker)) {
                return;
            }
        }

        std::map<CommandNeeds, std::set<std::string>> groups;
        std::map<std::size_t, std::set<std::string>> wantedBySource;
        for (const auto& [dir, logDir] : changes_.partitions) {
            const CommandNeeds needs = {peersToCompare({logDir, dir}, assessment), topicSettingWords(dir)};
            groups[needs].insert(dir);
            for (const std::size_t source : needs.sources) {
                wantedBySource[source].insert(dir);
            }
        }
        for (const auto& [source, partitions] : wantedBySource) {
            steps.push_back(servingRepair(fetchAction(copyOf(source, partitions), donorOf(source), hostOf(index_))));
        }

        if (isLoneBroker() && groups.size() == 1) {
            const auto& [needs, partitions] = *groups.begin();
            const bool namesPartitions = !changes_.repairsRootFile && mustNamePartitions(case_, assessment);
            appendRepairOrRebuilds(steps, repairStep(needs, partitions, namesPartitions), partitions);
            return;
        }

        // A restore updates the checkpoints, so they must be sound by then.
        if (changes_.repairsRootFile) {
            const std::set<std::string> alongWithRoot = groups[CommandNeeds{}];
            groups.erase(CommandNeeds{});
            steps.push_back(repairStep({}, alongWithRoot, /*namesPartitions=*/false));
        }
        for (const auto& [needs, partitions] : groups) {
            appendRepairOrRebuilds(steps, repairStep(needs, partitions, /*namesPartitions=*/true), partitions);
        }
    }

private:
    bool isLoneBroker() const { return case_.brokers().size() == 1; }

    /// Returns the log dirs of the other hosts' replicas, unless the replica's own files are enough for its repair.
    std::set<std::size_t> peersToCompare(const CaseDir& replica, const Assessment& assessment) const
    {
        const bool usesAddedCopies = tried_.step.role == StepRole::UsesAddedCopies;
        if (usesAddedCopies || (tried_.after != nullptr && tried_.after->onlyCorrectedLogs())) {
            return {};
        }

        std::set<std::size_t> logDirs;
        for (const SurveyedPartition& surveyed : assessment.replicas) {
            if (surveyed.partition.name != replica.name) {
                continue;
            }
            const bool isRestored =
                changes_.withChangedLog.contains(replica.name) && getsBatchesOfPeers(surveyed, replica.logDir);
            if (!isRestored && !followsFromComparison(replica)) {
                continue;
            }
            for (const ReplicaState& peer : surveyed.partition.replicas) {
                if (!peer.absent && brokerOnHost(commands_, peer.logDir) != index_) {
                    logDirs.insert(peer.logDir);
                }
            }
        }
        return logDirs;
    }

    /// Whether the replica changes because of the others although it lacks no offsets: it is replaced as a whole, or
    /// has adopted a wrong log start offset. A loss that all replicas share needs only the own files.
    bool followsFromComparison(const CaseDir& replica) const
    {
        const auto isRestore = [&replica](const Finding* problem) {
            return problem->repair.verb == RepairVerb::Restore && lastName(problem->partition()) == replica.name;
        };
        const auto isOwnCorruption = [&replica](const Finding* problem) {
            return problem->has(Trait::CorruptLog | Trait::MissingRecords) && problem->logDir == replica.logDir &&
                   lastName(problem->dir) == replica.name;
        };
        const bool onlyGivesUp =
            !lossesIn({replica.name}).lost.empty() && std::ranges::any_of(tried_.problems, isOwnCorruption);
        return std::ranges::any_of(tried_.problems, isRestore) && !onlyGivesUp;
    }

    /// A KRaft broker has its topics' settings on disk. Those of a ZooKeeper broker came from logs or tool output.
    std::string topicSettingWords(const std::string& dir) const
    {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (broker_.kraft || !name) {
            return {};
        }
        return differingSettingWords(broker_.settingsOf(name->topic), broker_.settings);
    }

    ClusterHost hostOf(std::size_t broker) const { return hostOfCase(commands_, broker); }
    ClusterHost donorOf(std::size_t logDir) const { return hostOf(case_.logDirs()[logDir].broker); }

    Action servingRepair(Action action) const
    {
        action.incidents = tried_.step.incidents;
        action.rehearsed = action.kind == StepSpec::Fetch && tried_.step.rehearsed;
        return action;
    }

    CopyFromDonor copyOf(std::size_t logDir, const std::set<std::string>& partitions) const
    {
        const std::shared_ptr<const Directory>& files = case_.logDirs()[logDir].directory;
        CopyFromDonor copy{.logDir = logDirOnHost(donorOf(logDir).origin, logDir),
                           .partitions = partitions,
                           .companions = rootFilesOfDonor(logDirContains(*files, kHighWatermarkFile),
                                                          logDirContains(*files, kCleanShutdownFile))};
        for (const std::string& dir : partitions) {
            copy.bytes += logBytesOnBroker({logDir, dir}, case_);
        }
        return copy;
    }

    RepairPlan lossesIn(const std::set<std::string>& partitions) const
    {
        RepairPlan losses = changes_.losses;
        const auto isElsewhere = [&partitions](const auto& loss) { return !partitions.contains(loss.dir); };
        std::erase_if(losses.lost, isElsewhere);
        std::erase_if(losses.transactions, isElsewhere);
        return losses;
    }

    /// Returns the paths that the command reads. Kafka's defaults need no file, which spares a placeholder.
    std::vector<std::string> paths(std::vector<std::string> logDirs) const
    {
        std::vector<std::string> all = std::move(logDirs);
        if (all.empty()) {
            all.emplace_back(kLogDirPlaceholder);
        }

        Settings defaults;
        defaults.cleanupPolicy = broker_.settings.cleanupPolicy.empty() ? "" : "delete";
        if (!origin_.settingsPath.empty()) {
            all.push_back(origin_.settingsPath);
        } else if (!differingSettingWords(broker_.settings, defaults).empty()) {
            all.push_back(settingsOnHost(origin_));
        }

        // Only the server log may still show how many records went with a directory, and the journal must name them.
        const auto isAbsence = [](const Finding* problem) { return isAmong(problem->id, kAbsentReplica); };
        if (tried_.step.repair->acceptLoss && !origin_.logsPath.empty() &&
            std::ranges::any_of(tried_.problems, isAbsence)) {
            all.push_back(origin_.logsPath);
        }
        return all;
    }

    Command restoreOnHost(const RepairRequest& request) const
    {
        const std::size_t logDir = changes_.partitions.begin()->second; // such a request changes only one
        return restoreCommand(request, case_.logDirs()[logDir], paths({logDirOnHost(origin_, logDir)}));
    }

    RepairRequest requestFor(const CommandNeeds& needs) const
    {
        RepairRequest request = *tried_.step.repair;
        for (const std::size_t source : needs.sources) {
            request.replicas.push_back(folderOfCopy(copyOf(source, {}), donorOf(source), hostOf(index_)));
        }

        request.start.settings = optionsOnHost(request.start.settings, broker_.settings);
        return request;
    }

    /// --replica excludes --finding, and automatic repairs need no ids where --partition limits them.
    std::set<std::string> findingIdsFor(const RepairRequest& request) const
    {
        std::set<std::string> ids;
        bool areAllAutomatic = request.lossless;
        for (const Finding* const problem : tried_.problems) {
            if (request.ids.contains(problem->id) && brokerOnHost(commands_, problem->logDir) == index_) {
                ids.insert(problem->id);
                areAllAutomatic = areAllAutomatic && hasAutomaticRepair(*problem);
            }
        }
        if (!request.replicas.empty() || (areAllAutomatic && !request.partitions.empty())) {
            return {};
        }
        return ids.empty() ? request.ids : ids;
    }

    /// The words of the tried step are about the whole case, of which this command may be only a part.
    void limitWordsTo(Action& step, const CommandNeeds& needs, const std::set<std::string>& partitions) const
    {
        const auto isInOtherCommand = [&partitions](const Finding* each) {
            return !each->dir.empty() && !partitions.contains(lastName(each->dir));
        };
        if (std::ranges::none_of(tried_.problems, isInOtherCommand)) {
            return;
        }

        const bool isInPassing = tried_.step.repair->lossless && needs.sources.empty() &&
                                 std::ranges::all_of(tried_.problems, isInOtherCommand);
        if (isInPassing) {
            step.what = act::kRepairInPassing.with({arg::text(partitionDirsPhrase(partitions))});
            step.caveats.clear();
        } else {
            step.caveats.emplace_back(caveat::kCoversOnly.with({arg::text(partitionDirsPhrase(partitions))}));
        }
    }

    void appendRepairOrRebuilds(Actions& steps, const Action& repair, const std::set<std::string>& partitions) const
    {
        std::vector<const Finding*> problems;
        std::ranges::copy_if(tried_.problems, std::back_inserter(problems), [&](const Finding* each) {
            return brokerOnHost(commands_, each->logDir) == index_ && partitions.contains(lastName(each->partition()));
        });
        const auto pathOnHost = [this](std::size_t logDir) { return logDirOnHost(origin_, logDir); };
        const Actions rebuilds = segmentRebuildsFor(repair, problems, commands_.subject(), pathOnHost);
        if (rebuilds.empty()) {
            steps.push_back(repair);
        }
        for (const Action& rebuild : rebuilds) {
            steps.push_back(withCommand(rebuild, atOrigin(origin_, commandOfStep(rebuild))));
        }
    }

    Action repairStep(const CommandNeeds& needs, const std::set<std::string>& partitions, bool namesPartitions) const
    {
        Action step = tried_.step;
        step.brokers = {index_};
        step.hostOfBroker = index_;
        step.endsOutage = false;
        step.changesLogDir = !needs.sources.empty(); // a fetched copy can be incomplete, so a check must follow

        if (namesPartitions) {
            limitWordsTo(step, needs, partitions);
        }

        RepairRequest request = requestFor(needs);
        const bool usesAddedCopies = step.role == StepRole::UsesAddedCopies;
        if (usesAddedCopies) {
            askForCopiesOnHost(step, request, case_);
        }
        const bool wasTriedForAllHosts = !isLoneBroker();
        if (namesPartitions) {
            request.partitions = partitions;
        } else if (wasTriedForAllHosts) {
            request.partitions.clear();
        }
        if (wasTriedForAllHosts) {
            request.ids = findingIdsFor(request);
        }

        // Beside --replica, --accept-loss removes the corrupt bytes for which --finding was tried.
        const auto isCorruption = [](const Finding* each) { return each->has(Trait::CorruptLog | Trait::CorruptTail); };
        if (!request.lossless && !request.replicas.empty() && !lossesIn(partitions).lost.empty() &&
            std::ranges::any_of(tried_.problems, isCorruption)) {
            request.ids.clear();
            request.acceptLoss = true;
        }
        if (request.acceptLoss && (step.rehearsed || !step.lost.empty())) {
            boundLoss(request, step, partitions);
        } else if (!request.lossless) {
            boundRequest(request, lossesIn(partitions));
        }

        Command command = usesAddedCopies ? restoreOnHost(request) : repairCommand(request, paths(origin_.logDirs));
        command.addOptions(needs.topicSettings);
        if (!needs.sources.empty()) {
            command.add("--as-peers");
        }
        if (request.acceptLoss && request.onlyOffsets.empty()) {
            // Nobody has seen what this would lose, so nobody can have agreed to it.
            Action hold = servingRepair(hostOf(index_).action(StepSpec::Hold, {}, command.add("--dry-run")));
            hold.advice = sentence(TR("Send us the plan that this command prints. It changes nothing. "
                                      "The repair can lose records, and could not be simulated."));
            return hold;
        }
        setCommand(step, atOrigin(origin_, command));
        step.repair = std::make_shared<const RepairRequest>(std::move(request));
        return step;
    }

    void boundLoss(RepairRequest& request, Action& step, const std::set<std::string>& partitions) const
    {
        const RepairPlan losses = lossesIn(partitions);
        step.lost = losses.lost;
        if (offsetsLostBy({&losses, 1}).empty()) { // the loss is on another broker, or in another group
            request.acceptLoss = false;
            request.lossless = true;
            step.loses = {};
            return;
        }

        boundRequest(request, losses);
        if (!lossText(losses.lost, {}).empty()) {
            step.loses = lossText(losses.lost, losses.transactions);
        }
    }

    const TriedRepair& tried_;
    const CaseCommands& commands_;
    const Case& case_;
    const std::vector<Origin>& origins_;
    std::size_t index_;
    const Broker& broker_;
    const Origin& origin_;
    const HostChanges& changes_;
};

} // namespace

Actions repairOnHosts(const TriedRepair& tried, const CaseCommands& commands, const Assessment& assessment)
{
    Actions steps;
    const std::map<std::size_t, HostChanges> byBroker = changesByBroker(tried, commands);

    // A broker that has only adopted a wrong log start offset goes first, while the damaged replica still proves that.
    for (const bool changesLogs : {false, true}) {
        for (const auto& [broker, changes] : byBroker) {
            if (changes.withChangedLog.empty() != changesLogs) {
                HostRepair(tried, commands, broker, changes).appendTo(steps, assessment);
            }
        }
    }
    if (!steps.empty()) {
        steps.back().endsOutage = tried.step.endsOutage;
    }
    return withCopiesBeforeChanges(steps);
}

} // namespace core
