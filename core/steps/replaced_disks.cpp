// No election looks at the logs, so an empty broker that is elected erases the other replicas. There are three ways on:
//   1. The assignments are unknown. The steps ask for them.
//   2. Other brokers lead all its partitions, and the quorum works without it. It is formatted and started, and fetches
//      everything. The customer confirms the leaders before the format, after which a supervisor may start the broker.
//   3. Otherwise it is formatted, and each partition without a running leader is restored on the host. The repair gets
//      the copies of all other replicas, since only their records show which is complete. No step starts a broker:
//      the results that the last steps ask for decide that.
// Other problems wait for those results too.

#include "core/steps/replaced_disks.h"

#include <algorithm>

#include "core/case/origin_commands.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/model/step_command.h"
#include "core/health/replicas/empty_log_dir.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/steps/start_steps.h"

namespace core {

namespace {

/// What a replaced disk lacks, without the partitions that its broker will fetch from a running leader.
struct DiskNeeds {
    std::vector<std::string> restored = {};
    std::set<std::string> lost = {}; // no known host has these
    std::set<std::int32_t> unseenPeers = {};
};

Step stepOnClusterHost(const ClusterHost& host, StepSpec::Kind kind, Text text, Command command = {})
{
    return withCommand({.text = std::move(text), .kind = kind, .host = host.label, .hostOfBroker = host.broker},
                       atOrigin(host.origin, std::move(command)));
}

class ReplacedDiskSteps {
public:
    explicit ReplacedDiskSteps(ClusterWithNewDisks cluster)
        : cluster_(std::move(cluster))
    {
    }

    std::optional<std::vector<Step>> make() &&
    {
        if (!canHelp()) {
            return std::nullopt;
        }
        for (const ReplacedDisk& disk : cluster_.disks) {
            addHold(disk);
            addOwnership(disk);
        }

        const auto fetchesAll = [this](const ReplacedDisk& disk) {
            const DiskNeeds needs = needsOf(disk);
            // The startup also reads the disks that survived, which only a result of the host can judge.
            const bool hasOldFiles = !hostOf(disk).logDirOfPartition.empty();
            return !hasOldFiles && needs.restored.empty() && needs.lost.empty() && disk.unnamedReplicas <= 0;
        };
        if (cluster_.assignments == nullptr) {
            askForAssignments();
        } else if (mayQuorumWork() && std::ranges::all_of(cluster_.disks, fetchesAll)) {
            startAsFollowers();
        } else {
            restore();
        }
        return std::move(steps_);
    }

private:
    const ClusterHosts& hosts() const { return cluster_.hosts; }
    const ClusterHost& hostOf(const ReplacedDisk& disk) const { return *hosts().ofNode(disk.node); }
    bool isVoter(std::int32_t node) const { return cluster_.assignments->quorum.voters.contains(node); }

    bool canHelp() const
    {
        if (cluster_.disks.empty() || cluster_.disks.size() == hosts().all.size()) {
            return false;
        }
        if (cluster_.assignments == nullptr) {
            return true;
        }

        // If every voter has lost the metadata, the partitions must be adopted by a new cluster.
        const auto hasLostVote = [this](const ReplacedDisk& disk) {
            return isVoter(disk.node) && !hostOf(disk).logDirOfPartition.contains(kClusterMetadataDir);
        };
        const auto lostVotes = std::ranges::count_if(cluster_.disks, hasLostVote);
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
            running += mayRun(node) ? 1 : 0;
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
        for (const auto& [name, id] : cluster_.assignments->topicIdByName) {
            const ClusterTopic* const topic = cluster_.assignments->topicOfId(id);
            if (topic == nullptr) {
                continue;
            }
            for (const auto& [number, state] : topic->partitions) {
                const std::string dir = name + '-' + std::to_string(number);
                if (state.hasReplica(disk.node) && !host.logDirOfPartition.contains(dir) && !mayRun(state.leader)) {
                    addNeed(needs, dir, state.replicas);
                }
            }
        }

        // An empty voter supports any candidate. Among several log dirs, only a check there knows the metadata log's.
        const auto hasMetadataLog = [](const ClusterHost& each) {
            return each.logDirOfPartition.contains(kClusterMetadataDir);
        };
        const bool canVoteBlindly = isVoter(disk.node) && !hasMetadataLog(host) && !mayQuorumWork();
        if (canVoteBlindly && host.origin.logDirs.size() == 1 && std::ranges::any_of(hosts().all, hasMetadataLog)) {
            needs.restored.emplace_back(kClusterMetadataDir);
        }
        return needs;
    }

    void addHold(const ReplacedDisk& disk)
    {
        const Text hold = sentence(CORE_TEXT("core", "Do not start %1 yet, and turn off its automatic restart. If it "
                                                     "is elected while it is empty, it erases the other replicas."),
                                   {arg::text(nodesPhrase({disk.node}))});
        steps_.push_back(stepOnClusterHost(hostOf(disk), StepSpec::Hold, hold));
        steps_.back().leads = true;

        const Text confirm = sentence(CORE_TEXT("core", "Confirm that the right volume is mounted at %1. If the old "
                                                        "data is still somewhere, tell us before you go on."),
                                      {arg::path(disk.logDir)});
        steps_.push_back(stepOnClusterHost(hostOf(disk), StepSpec::Own, confirm));
    }

    /// A new file system belongs to root, so only the other hosts show the broker's user.
    void addOwnership(const ReplacedDisk& disk)
    {
        std::vector<ClusterHost>& all = cluster_.hosts.all;
        const auto hasOwnUser = [](const ClusterHost& each) {
            return !each.origin.user.empty() && userOnHost(each.origin) != "root";
        };
        const auto model = std::ranges::find_if(all, hasOwnUser);
        ClusterHost& host = all[static_cast<std::size_t>(&hostOf(disk) - all.data())];
        if (hasOwnUser(host) || model == all.end()) {
            return;
        }

        host.origin.user = model->origin.user;
        host.origin.group = model->origin.group;
        steps_.push_back(stepOnClusterHost(
            host, StepSpec::Own,
            sentence(CORE_TEXT("core", "Give the new disk to the user that runs the other brokers.")),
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
            Step preview = previewStep(host);
            preview.text = sentence(kPreviewOwnStartup);
            addForHost(steps_, std::move(preview));
            nodes.push_back(*host.origin.nodeId);
            host.isRunning = true;
        }

        const Text start = sentence(CORE_TEXT("core", "Start %1."), {arg::text(nodesPhrase(nodes))});
        steps_.push_back({.text = asStartForAssignments(start),
                          .kind = StepSpec::Start,
                          .startsBroker = true,
                          .role = StepRole::OwnDecision});
    }

    void askForAssignments()
    {
        addProgramSteps(steps_, hosts());
        if (!hosts().isKraft && !hosts().isAnyRunning()) {
            startBrokersWithData();
        }
        addResultSteps(steps_, hosts(), ResultsFor::Start);

        if (!hosts().isKraft) {
            Command describe = describeTopicsCommand(hosts());
            describe.outputFile = "topics.txt";
            steps_.push_back(withCommand(
                {.text = sentence(CORE_TEXT("core", "If you may not run Seglens: Send us this file instead.")),
                 .kind = StepSpec::Fetch},
                describe));
            return;
        }
        for (const ClusterHost& host : hosts().all) {
            if (!host.hasNewDisk) {
                const Text text = sentence(CORE_TEXT(
                    "core",
                    "If you may not run Seglens: Send us this archive instead. With -m, it can contain credentials."));
                addForHost(steps_, stepOnClusterHost(
                                       host, StepSpec::Fetch, text,
                                       collectorCommand(host.origin, /*manifest=*/nullptr, {.metadataLog = true})));
            }
        }
    }

    void addFormat(const ReplacedDisk& disk)
    {
        if (disk.isFormatted) {
            return;
        }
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
        steps_.push_back(stepOnClusterHost(host, StepSpec::Own,
                                           sentence(CORE_TEXT("core", "Format the new disk for this cluster.")),
                                           std::move(command)));
        steps_.back().changesLogDir = true;
    }

    void startAsFollowers()
    {
        for (const ReplacedDisk& disk : cluster_.disks) {
            const ClusterHost& host = hostOf(disk);
            const TextArg broker = arg::text(nodesPhrase({disk.node}));
            const Text leaders = sentence(
                CORE_TEXT("core", "Go on only if this shows another broker leading every partition that has a replica "
                                  "on %1. Otherwise skip the format and the start, and send us its output."),
                {broker});
            steps_.push_back(stepOnClusterHost(host, StepSpec::Own, leaders, describeTopicsCommand(hosts())));
            if (isVoter(disk.node)) {
                const Text quorum = sentence(CORE_TEXT(
                    "core", "Likewise, go on only if this shows another node as the LeaderId of the quorum."));
                steps_.push_back(
                    stepOnClusterHost(host, StepSpec::Own, quorum,
                                      hosts().connected(Command(
                                          "kafka-metadata-quorum.sh --bootstrap-server HOST:PORT describe --status"))));
            }

            // A ZooKeeper broker writes its meta.properties itself.
            if (hosts().isKraft) {
                addFormat(disk);
            }
            const Text start =
                sentence(CORE_TEXT("core", "If others lead as described above, start %1. It fetches its replicas. Keep "
                                           "the other brokers running until this command lists no partitions."),
                         {broker});
            steps_.push_back(stepOnClusterHost(host, StepSpec::Start, start,
                                               describeTopicsCommand(hosts()).add("--under-replicated-partitions")));
            steps_.back().startsBroker = true;
        }
        addProgramSteps(steps_, hosts());
        addResultSteps(steps_, hosts(), ResultsFor::Closing);
    }

    void restore()
    {
        addProgramSteps(steps_, hosts());
        std::set<std::int32_t> unseenPeers;
        for (const ReplacedDisk& disk : cluster_.disks) {
            DiskNeeds needs = needsOf(disk);
            addFormat(disk);
            addRestore(disk, needs.restored);
            addAdviceOnLost(disk, needs);
            unseenPeers.merge(needs.unseenPeers);
        }

        addResultSteps(steps_, hosts(), ResultsFor::Start);
        if (!unseenPeers.empty()) {
            steps_.push_back(
                {.text =
                     sentence(CORE_TEXT("core", "Send us such a result from %1 too, which may have further records."),
                              {arg::text(nodesPhrase({unseenPeers.begin(), unseenPeers.end()}))})});
        }
        steps_.push_back(
            {.text = sentence(CORE_TEXT("core", "Start no broker until our answer says that it can be started.")),
             .kind = StepSpec::Hold});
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
            for (const std::string& copy : addFetches(host, round)) {
                repair.add("--replica %1", {word::path(copy)});
            }
            const Text text =
                sentence(CORE_TEXT("core", "Restore the replicas from those copies, which you can delete afterwards."));
            steps_.push_back(stepOnClusterHost(host, StepSpec::Repair, text, repair.addOptions(host.options)));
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
    std::vector<std::string> addFetches(const ClusterHost& target, std::span<const std::string> partitions)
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
                folders.push_back(joinPath(workFolderOnHost(target.origin), "copy-" + std::to_string(++copies_)));
                steps_.push_back(fetchStep(source, logDir, dirs, target, folders.back()));
            }
        }
        return folders;
    }

    /// The broker's user rarely has a login, so the administrator connects, and tar runs as that user on both sides.
    /// mkdir fails on an earlier copy, whose segments must not mix with these.
    static Step fetchStep(const ClusterHost& source, const std::string& logDir, const std::vector<std::string>& dirs,
                          const ClusterHost& target, const std::string& folder)
    {
        // The checkpoints tell what was deleted or compacted. A log dir with only the metadata log has none.
        std::vector<std::string> names{kMetaPropertiesFile};
        if (dirs.front() != kClusterMetadataDir) {
            names.insert(names.end(), {"cleaner-offset-checkpoint", "log-start-offset-checkpoint", kHighWatermarkFile});
        }
        names.insert(names.end(), dirs.begin(), dirs.end());

        const Command pack =
            atOrigin(source.origin, Command("tar -cf - -C %1 %2", {word::path(logDir), word::paths(names)}));
        const Command unpack = atOrigin(target.origin, Command("mkdir %1 && tar -xf - -C %1", {word::path(folder)}));
        const TextArg partitions = arg::text(partitionDirsPhrase({dirs.begin(), dirs.end()}));
        if (target.origin.inContainer) {
            const Text text = sentence(
                CORE_TEXT("core", "Fetch %1 from %2. Run the first tar in a container with its volumes, and pass the "
                                  "output on, as with kubectl exec -i. The folder needs room for them."),
                {partitions, arg::path(source.label)});
            Step step = stepOnClusterHost(target, StepSpec::Fetch, text, unpack);
            step.command = render(pack) + " | (" + step.command + ')';
            return step;
        }

        const bool hasName = !source.origin.host.empty() && !source.origin.host.starts_with('-');
        Command both("ssh %1 %2 | %3", {word::value(hasName ? source.origin.host : "HOST"), word::value(render(pack)),
                                        word::quoted(render(unpack))});
        both.user = Command::User::Anyone;

        const Text text = sentence(
            CORE_TEXT("core", "Fetch %1 from %2. The folder needs room for them, and must be deleted before a second "
                              "try. Without ssh and passwordless sudo there, copy the same files in another way."),
            {partitions, arg::path(source.label)});
        return stepOnClusterHost(target, StepSpec::Fetch, text, std::move(both));
    }

    void addAdviceOnLost(const ReplacedDisk& disk, const DiskNeeds& needs)
    {
        if (needs.lost.empty() && disk.unnamedReplicas <= 0) {
            return;
        }
        const Text names = disk.unnamedReplicas > 0
                               ? sentence(CORE_TEXT("core", "the partitions whose only replica was on this disk"))
                               : partitionDirsPhrase(needs.lost);
        const Text text = sentence(CORE_TEXT("core", "None of these hosts has %1. If you have the old disk or a "
                                                     "backup, copy those directories into %2 now."),
                                   {arg::text(names), arg::path(disk.logDir)});
        steps_.push_back(stepOnClusterHost(hostOf(disk), StepSpec::Own, text));
    }

    ClusterWithNewDisks cluster_;
    std::vector<Step> steps_;
    int copies_ = 0;
};

} // namespace

Text asStartForAssignments(const Text& start)
{
    return sentence(
        CORE_TEXT(
            "core",
            "Only a running broker can tell the replica assignment. If one of the others has lost records too, its "
            "election can truncate the rest, so this is your decision, best after a copy of their log directories: %1"),
        {arg::text(start)});
}

std::optional<std::vector<Step>> stepsForReplacedDisks(ClusterWithNewDisks cluster, std::span<const Finding> findings)
{
    const auto cannotWait = [](const Finding& finding) {
        return isProblem(finding) && !kEmptyLogDir.contains(finding.id) &&
               finding.has(Trait::ComesFirst | Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    };
    if (std::ranges::any_of(findings, cannotWait)) {
        return std::nullopt;
    }
    return ReplacedDiskSteps(std::move(cluster)).make();
}

} // namespace core
