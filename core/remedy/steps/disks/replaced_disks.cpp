// No election looks at the logs, so an empty broker that is elected erases the other replicas. There are three ways on:
//   1. The assignments are in ZooKeeper. The steps ask for them.
//   2. Other brokers lead all its replicated partitions, and the quorum works without it. It is formatted and started,
//      and fetches everything. The customer confirms the leaders before the format, after which a supervisor may start
//      the broker. If it had the only replica of a partition, that start is the user's decision.
//   3. Otherwise it is formatted, and each partition without a running leader is restored on the host. The repair gets
//      the copies of all other replicas, since only their records show which is complete. New results prove the start.
//      If partitions may be lost, no proof can succeed, and the merge of those results has the next steps.
// Other problems wait for new results too.

#include "core/remedy/steps/disks/replaced_disks.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/remedy/steps/command_lines/cluster_proof.h"
#include "core/remedy/steps/command_lines/fetch_copies.h"
#include "core/remedy/steps/procedure/cluster_words.h"
#include "core/remedy/steps/procedure/disk_words.h"
#include "core/remedy/steps/procedure/request_words.h"
#include "core/remedy/steps/procedure/start_words.h"

namespace core {

namespace {

TextArg namesOfNodes(const std::vector<std::int32_t>& nodes)
{
    return arg::text(nodesPhrase(nodes));
}

/// What a replaced disk lacks, without the partitions that its broker will fetch from a running leader.
struct DiskNeeds {
    std::vector<std::string> restored = {};
    std::set<std::string> lost = {}; // no known host has these
    std::set<std::int32_t> unseenPeers = {};
};

class ReplacedDiskSteps {
public:
    explicit ReplacedDiskSteps(ClusterWithNewDisks cluster)
        : cluster_(std::move(cluster))
    {
    }

    std::optional<Procedure> make() &&
    {
        if (!canHelp()) {
            return std::nullopt;
        }
        for (const ClusterHost& host : hosts().all) {
            procedure_.places.push_back({.node = host.origin.nodeId, .running = host.isRunning, .hasPeers = true});
        }
        for (const ReplacedDisk& disk : cluster_.disks) {
            const Meaning hold = act::kHoldEmptyBroker.with({namesOfNodes({disk.node})});
            procedure_.holds.emplace_back(action(disk, hold, {}, StepSpec::Hold)).leads = true;
            procedure_.confirmations.push_back(action(disk, act::kConfirmMount.with({arg::path(disk.logDir)})));
            addOwnership(disk);
        }

        const auto fetchesAll = [this](const ReplacedDisk& disk) {
            const DiskNeeds needs = needsOf(disk);
            return needs.restored.empty() && needs.unseenPeers.empty();
        };
        if (cluster_.assignments == nullptr) {
            askForAssignments();
        } else if (mayQuorumWork() && std::ranges::all_of(cluster_.disks, fetchesAll)) {
            startAsFollowers();
        } else {
            restore();
        }
        return std::move(procedure_);
    }

private:
    const ClusterHosts& hosts() const { return cluster_.hosts; }
    const ClusterHost& hostOf(const ReplacedDisk& disk) const { return *hosts().ofNode(disk.node); }
    std::size_t placeOf(const ReplacedDisk& disk) const
    {
        return static_cast<std::size_t>(&hostOf(disk) - hosts().all.data());
    }
    bool isVoter(std::int32_t node) const { return cluster_.assignments->quorum.voters.contains(node); }

    bool canHelp() const
    {
        if (cluster_.disks.size() == hosts().all.size()) {
            return false;
        }
        if (cluster_.assignments == nullptr) {
            return true;
        }

        // If every voter has lost the metadata, the partitions must be adopted by a new cluster.
        const auto lostVotes =
            std::ranges::count_if(cluster_.disks, [this](const auto& disk) { return isVoter(disk.node); });
        return lostVotes == 0 || lostVotes < std::ssize(cluster_.assignments->quorum.voters);
    }

    /// A node that has sent nothing is taken to run if any other does. The customer confirms that before it counts.
    bool mayRun(std::int32_t node) const
    {
        const ClusterHost* const host = hosts().ofNode(node);
        return host != nullptr ? host->isRunning : node >= 0 && hosts().isAnyRunning();
    }

    bool mayQuorumWork() const
    {
        const auto& voters = cluster_.assignments->quorum.voters;
        std::size_t running = 0;
        for (const auto& [node, directoryId] : voters) {
            running += mayRun(node) ? 1U : 0U;
        }
        return voters.empty() ? hosts().isAnyRunning() : 2 * running > voters.size();
    }

    void addNeed(DiskNeeds& needs, const std::string& dir, const std::vector<std::int32_t>& replicas) const
    {
        bool hasSource = false;
        for (const std::int32_t node : replicas) {
            if (const ClusterHost* const peer = hosts().ofNode(node)) {
                hasSource = hasSource || peer->logDirOfPartition.contains(dir);
            } else {
                needs.unseenPeers.insert(node);
            }
        }
        if (hasSource) {
            needs.restored.push_back(dir);
        } else {
            needs.lost.insert(dir);
        }
    }

    DiskNeeds needsOf(const ReplacedDisk& disk) const
    {
        const ClusterHost& host = hostOf(disk);
        DiskNeeds needs;
        for (const auto& [id, topic] : cluster_.assignments->topics) {
            for (const auto& [number, state] : topic.partitions) {
                const std::string dir = topic.name + '-' + std::to_string(number);
                if (state.hasReplica(disk.node) && !mayRun(state.leader)) {
                    addNeed(needs, dir, state.replicas);
                }
            }
        }

        // An empty voter supports any candidate. Among several log dirs, only a check there knows the metadata log's.
        const auto hasMetadataLog = [](const ClusterHost& each) {
            return each.logDirOfPartition.contains(kClusterMetadataDir);
        };
        const bool canVoteBlindly = isVoter(disk.node) && !mayQuorumWork();
        if (canVoteBlindly && host.origin.logDirs.size() == 1 && std::ranges::any_of(hosts().all, hasMetadataLog)) {
            needs.restored.emplace_back(kClusterMetadataDir);
        }
        return needs;
    }

    Action action(const ReplacedDisk& disk, Meaning what, Command command = {},
                  StepSpec::Kind kind = StepSpec::Own) const
    {
        return hostOf(disk).action(kind, std::move(what), std::move(command));
    }

    /// A new file system belongs to root, so only the other hosts show the broker's user.
    void addOwnership(const ReplacedDisk& disk)
    {
        std::vector<ClusterHost>& all = cluster_.hosts.all;
        const auto hasOwnUser = [](const ClusterHost& each) {
            return !each.origin.user.empty() && userOnHost(each.origin) != "root";
        };
        const auto model = std::ranges::find_if(all, hasOwnUser);
        ClusterHost& host = all[placeOf(disk)];
        if (hasOwnUser(host) || model == all.end()) {
            return;
        }

        host.origin.user = model->origin.user;
        host.origin.group = model->origin.group;
        procedure_.confirmations.push_back(action(
            disk, act::kGiveDiskToUser,
            Command("sudo chown -RH -- %1 %2", {word::value(host.origin.user), word::paths(host.origin.logDirs)})));
    }

    /// In ZooKeeper mode, only a running broker can tell the assignments, and without them no start has a proof.
    void startBrokersWithData()
    {
        std::vector<std::int32_t> nodes;
        for (ClusterHost& host : cluster_.hosts.all) {
            if (host.hasNewDisk) {
                continue;
            }
            Action preview = previewAction(host);
            preview.caveats = {caveat::kOwnFilesMustLoad};
            addForHost(procedure_.gate, std::move(preview));
            nodes.push_back(*host.origin.nodeId);
            host.isRunning = true;
        }

        const Action start{.what = act::kStartForAssignments.with({namesOfNodes(nodes)}),
                           .caveats = {caveat::kStartIsForAssignments},
                           .kind = StepSpec::Start};
        procedure_.starts.emplace_back(start, UsersDecision{});
    }

    void askForResults()
    {
        procedure_.closing = resultsForStart(hosts());
        for (Action& each : procedure_.closing) {
            if (commandOfStep(each).isSeglens("check")) {
                each.caveats = {caveat::kResultIsNeeded};
            }
        }
    }

    void askForAssignments()
    {
        if (!hosts().isAnyRunning()) {
            startBrokersWithData();
        }
        askForResults();
    }

    void addFormat(Turn& turn, const ReplacedDisk& disk) const
    {
        const ClusterHost& host = hostOf(disk);
        Command command =
            commandToCreateMetaProperties({.node = disk.node, .clusterId = cluster_.clusterId, .path = disk.logDir});
        if (hosts().isKraft) {
            command = Command("kafka-storage.sh format --cluster-id=%1 --config %2 --ignore-formatted",
                              {word::value(cluster_.clusterId), word::path(settingsOnHost(host.origin))});
        }
        if (hasDynamicQuorum(*cluster_.assignments)) {
            command.add("--no-initial-controllers");
        }
        turn.preparations.emplace_back(action(disk, act::kFormatNewDisk, std::move(command))).changesLogDir = true;
    }

    void startAsFollowers()
    {
        for (const ReplacedDisk& disk : cluster_.disks) {
            Turn& turn = procedure_.turns.emplace_back();
            const bool losesPartitions = !needsOf(disk).lost.empty() || disk.unnamedReplicas > 0;
            if (losesPartitions) {
                turn.preparations.push_back(hostOf(disk).action(StepSpec::Hold, act::kLookForLostPartitions, {}));
            }
            const Meaning confirm = act::kConfirmLeaders.with({namesOfNodes({disk.node})});
            turn.preparations.push_back(action(disk, confirm, describeTopicsCommand(hosts())));
            if (isVoter(disk.node)) {
                const Command status("kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --status");
                turn.preparations.push_back(action(disk, act::kConfirmQuorum, hosts().connected(status)));
            }
            // A ZooKeeper broker writes its meta.properties itself.
            if (hosts().isKraft) {
                addFormat(turn, disk);
            }

            Action start = hostOf(disk).action(StepSpec::Start, {},
                                               describeTopicsCommand(hosts()).add("--under-replicated-partitions"));
            start.caveats = {caveat::kFetchesReplicas};
            start.brokers = {placeOf(disk)};
            if (losesPartitions) {
                start.what = act::kStartWithoutLostPartitions;
                start.startsBroker = true;
                turn.start.emplace(withAdviceOnNewDisks(std::move(start), hosts()), UsersDecision{});
            } else {
                turn.start.emplace(std::move(start), OthersLead{});
            }
        }
        procedure_.closing = closingResults(hosts(), procedure_);
    }

    void startAfterProof()
    {
        Action start{.kind = StepSpec::Start, .startsBroker = true};
        for (std::size_t place = 0; place < hosts().all.size(); ++place) {
            if (!hosts().all[place].isRunning) {
                start.brokers.push_back(place);
            }
        }
        procedure_.starts.push_back(startByRepairedFiles(withAdviceOnNewDisks(std::move(start), hosts()), hosts(), {}));
        procedure_.closing = closingResults(hosts(), procedure_);
    }

    void restore()
    {
        std::set<std::int32_t> unseenPeers;
        bool losesPartitions = false;
        for (const ReplacedDisk& disk : cluster_.disks) {
            DiskNeeds needs = needsOf(disk);
            addFormat(procedure_.turns.emplace_back(), disk);
            addRestore(disk, needs.restored);
            if (!needs.lost.empty() || disk.unnamedReplicas > 0) {
                losesPartitions = true;
                const Text lost = disk.unnamedReplicas > 0
                                      ? sentence(TR("the partitions whose only replica was on this disk"))
                                      : partitionDirsPhrase(needs.lost);
                procedure_.turns.back().manualFixes = {
                    action(disk, act::kCopyFromBackup.with({arg::text(lost), arg::path(disk.logDir)}))};
            }
            unseenPeers.merge(needs.unseenPeers);
        }

        if (!losesPartitions && unseenPeers.empty()) {
            startAfterProof();
            return;
        }

        askForResults();
        if (!unseenPeers.empty()) {
            procedure_.closing.push_back(
                {.what = act::kAskUnseenPeers.with({namesOfNodes({unseenPeers.begin(), unseenPeers.end()})})});
        }
        procedure_.closing.push_back({.what = act::kAwaitAnswer, .kind = StepSpec::Hold});
    }

    /// ssh hands its command to a shell as one argument, which Linux limits to 128 KiB. So many partitions take several
    /// rounds, which also need less room.
    void addRestore(const ReplacedDisk& disk, std::span<const std::string> partitions)
    {
        constexpr std::size_t kPartitionsOfRound = 400;
        const ClusterHost& host = hostOf(disk);
        while (!partitions.empty()) {
            const std::span<const std::string> round =
                partitions.first(std::min(partitions.size(), kPartitionsOfRound));
            partitions = partitions.subspan(round.size());

            Command repair("seglens repair %1 %2 --lossless",
                           {word::path(disk.logDir), word::path(settingsOnHost(host.origin))});
            for (const std::string& dir : round) {
                repair.add("--partition %1", {word::value(dir)});
            }
            Turn& turn = procedure_.turns.emplace_back();
            for (const std::string& copy : addFetches(turn, host, round)) {
                repair.add("--replica %1", {word::path(copy)});
            }
            turn.repairs = {action(disk, act::kRestoreToNewDisk, repair.addOptions(host.options), StepSpec::Repair)};
        }
    }

    /// A broker can still have the directory of a partition that was moved away while it was down.
    bool isAssignedTo(const ClusterHost& host, const std::string& dir) const
    {
        const std::int32_t node = host.origin.nodeId.value_or(-1);
        const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
        const ClusterTopic* const topic = cluster_.assignments->topicNamed(name.topic);
        if (topic == nullptr || !topic->partitions.contains(name.partition)) { // the metadata log
            return true;
        }
        return topic->partitions.at(name.partition).hasReplica(node);
    }

    /// Returns the folders of the copies.
    std::vector<std::string> addFetches(Turn& turn, const ClusterHost& target,
                                        std::span<const std::string> partitions) const
    {
        std::vector<std::string> folders;
        for (const ClusterHost& source : hosts().all) {
            std::map<std::string, std::vector<std::string>> byLogDir;
            for (const std::string& dir : partitions) {
                if (source.logDirOfPartition.contains(dir) && isAssignedTo(source, dir)) {
                    byLogDir[source.logDirOfPartition.at(dir)].push_back(dir);
                }
            }
            for (const auto& [logDir, dirs] : byLogDir) {
                // A log dir with only the metadata log has no checkpoints.
                const bool hasCheckpoints = dirs.front() != kClusterMetadataDir;
                const CopyFromDonor copy{.logDir = logDir,
                                         .partitions = {dirs.begin(), dirs.end()},
                                         .companions = rootFilesOfDonor(hasCheckpoints, /*hasStoppedCleanly=*/false)};
                folders.push_back(folderOfCopy(copy, source, target));
                turn.fetches.push_back(fetchAction(copy, source, target));
            }
        }
        return folders;
    }

    ClusterWithNewDisks cluster_;
    Procedure procedure_{.isForOrigin = true};
};

} // namespace

std::optional<Procedure> procedureForNewDisks(ClusterWithNewDisks cluster, std::span<const Finding> findings)
{
    const auto cannotWait = [](const Finding& finding) {
        return isProblem(finding) && !isAmong(finding.id, kEmptyLogDir) &&
               finding.has(Trait::ComesFirst | Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    };
    if (std::ranges::any_of(findings, cannotWait)) {
        return std::nullopt;
    }
    return ReplacedDiskSteps(std::move(cluster)).make();
}

} // namespace core
