#include "core/health/adoption/lost_metadata.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/health/adoption/adoption_commands.h"
#include "core/health/adoption/old_replicas.h"
#include "core/health/catalogue/finding_draft.h"

namespace core {

namespace {

constexpr const char* kRolesSetting = "process.roles";

std::int64_t countWhere(const ReplicasByKey& replicas, const std::function<bool(const PartitionDir&)>& test)
{
    return std::ranges::count_if(replicas, [&](const auto& each) { return std::ranges::any_of(each.second, test); });
}

bool hasHadTopicOf(const ClusterState& cluster, const PartitionDir& partition)
{
    const std::string id = topicIdIn(partition);
    return cluster.topicOfId(id) != nullptr || cluster.quorum.deletedTopicIds.contains(id);
}

class LostMetadataCheck {
public:
    LostMetadataCheck(const Case& subject, const std::string& workingDir, const RunContext& context)
        : case_(subject)
        , paths_(subject, {}, workingDir)
        , context_(context.withoutProgress())
    {
    }

    std::vector<Finding> run() &&
    {
        for (const Broker& broker : case_.brokers()) {
            if (broker.inView && broker.nodeId && !broker.successor && !broker.kraft) {
                checkZooKeeperBroker(broker);
            }
        }
        checkControllers();
        return std::move(found_);
    }

private:
    FindingDraft draftFor(const Broker& broker, const char* variant, std::int64_t partitions) const
    {
        FindingDraft finding("kraft-metadata-reset", Severity::Loss);
        const auto inView =
            std::ranges::find_if(broker.logDirs, [this](std::size_t i) { return !case_.logDirs()[i].views.empty(); });
        finding.logDir = static_cast<std::uint32_t>(*inView);
        finding.variant(variant).plural(partitions).fact("node", *broker.nodeId);
        return finding;
    }

    /// Where it says that the next start is that of a KRaft broker with its metadata in a log dir; empty if nothing
    /// does.
    std::string kraftSettingsOf(const Broker& broker) const
    {
        const CaseEvidence& evidence = case_.evidence();
        const bool alone = case_.brokers().size() == 1;
        const auto isKraft = [](const std::map<std::string, std::string>& settings) {
            const auto roles = settings.find(kRolesSetting);
            const auto elsewhere = settings.find("metadata.log.dir");
            return roles != settings.end() && roles->second.find("broker") != std::string::npos &&
                   (elsewhere == settings.end() || elsewhere->second == "null");
        };
        if (const SettingsFile* const file = evidence.propertiesOf(broker.nodeId, alone)) {
            // Kafka 3 comes with sample files for both modes.
            const bool either = std::ranges::any_of(evidence.settings, [&](const SettingsFile& other) {
                return !other.describesCluster && (alone || other.nodeId == broker.nodeId) &&
                       other.properties.contains("broker.id") && !other.properties.contains(kRolesSetting);
            });
            return isKraft(file->properties) && !either ? file->source : std::string();
        }
        const LogStory* const story = evidence.storyOf(broker.nodeId, alone);
        return story != nullptr && isKraft(story->printed) ? evidence.logs.front().source : std::string();
    }

    /// A migrated broker keeps the meta.properties of ZooKeeper mode too, but its metadata knows its partitions.
    void checkZooKeeperBroker(const Broker& broker)
    {
        const std::string settings = kraftSettingsOf(broker);
        if (settings.empty() && !isCompleteMetadata(broker.cluster.get())) {
            return;
        }
        const std::shared_ptr<const ClusterState> cluster = case_.newestMetadata(broker, context_);
        if (cluster != nullptr && cluster->asOf > Offset{0} && !isCompleteMetadata(cluster.get())) {
            return;
        }
        const bool started = isCompleteMetadata(cluster.get());
        const auto isOld = [&](const PartitionDir& each) {
            return started ? beginsBeforeCluster(each, *cluster) : hasLogBytes(each);
        };
        const auto isKnown = [&](const PartitionDir& each) {
            return started && isOld(each) && hasHadTopicOf(*cluster, each);
        };
        const ReplicasByKey live = replicasIn(case_, broker.logDirs);
        const ReplicasByKey strays = replicasIn(case_, broker.logDirs, PartitionDirState::Stray);
        if (anyReplica(live, isKnown) || anyReplica(strays, isKnown)) {
            return;
        }
        if (const std::int64_t setAside = broker.cluster != nullptr ? countWhere(strays, isOld) : 0; setAside > 0) {
            FindingDraft finding = draftFor(broker, "zookeeper-set-aside", setAside);
            found_.push_back(std::move(finding.fact("move", renameBackCommand(broker, isOld))).finish());
        } else if (const std::int64_t old = countWhere(live, isOld); old > 0 && !settings.empty()) {
            FindingDraft finding = draftFor(broker, "zookeeper", old);
            finding.file = kMetaPropertiesFile;
            found_.push_back(std::move(finding.fact("source", escapeName(settings))).finish());
        }
    }

    /// What KRaft has created goes aside first, because mv would put a directory inside one that has its name.
    std::string renameBackCommand(const Broker& broker, const std::function<bool(const PartitionDir&)>& isOld) const
    {
        std::string command;
        for (const std::size_t i : broker.logDirs) {
            const Directory& logDir = *case_.logDirs()[i].directory;
            ReplicasByKey all = replicasIn(case_, {i}, PartitionDirState::Stray);
            const bool hasStrays = !all.empty();
            addReplicasIn(case_.logDirs()[i].directory, PartitionDirState::Live, all);
            const auto metadata = logDir.find(kClusterMetadataDir);
            std::string aside =
                metadata && metadata.value() ? ' ' + shellPath(paths_.shown(logDir, kClusterMetadataDir)) : "";
            bool displaced = false;
            for (const auto& [key, dirs] : all) {
                const auto kept = std::ranges::max_element(
                    dirs, {}, [&](const PartitionDir& each) { return std::pair(isOld(each), each.logBytes()); });
                for (const PartitionDir& each : dirs) {
                    if (&each != &*kept) {
                        aside.append(" ").append(shellPath(paths_.shown(logDir, each.dir)));
                        displaced = displaced || each.logStartCheckpoint > Offset{0};
                    }
                }
            }
            // The log start offset of a new partition would delete the records of the old one.
            if (displaced) {
                aside.append(" ").append(shellPath(paths_.shown(logDir, kLogStartFile)));
            }
            if (!aside.empty()) {
                command += fmt::format(" && mkdir {0} && mv{1} {0}", paths_.asideOf(i), aside);
            }
            if (hasStrays) { // their indexes were not trimmed, so the next start must recover them
                command += " && rm -f " + shellPath(paths_.shown(logDir, kCleanShutdownFile));
                command += fmt::format(R"( && for dir in {}/*-stray; do mv -T "$dir" "${{dir%.*}}"; done)",
                                       shellPath(paths_.shown(logDir)));
            }
        }
        return command.substr(std::string_view(" && ").size());
    }

    static bool isVoter(const Broker& node) { return node.cluster->quorum.voters.contains(node.nodeId.value_or(-1)); }

    /// The controller has begun a new metadata log in the place of the one of which the broker has a copy.
    bool hasForgotten(const Broker& controller, const Broker& broker) const
    {
        const ClusterState& now = *controller.cluster;
        const QuorumFacts& before = broker.cluster->quorum;
        const auto stillVotes = [&now](const auto& voter) { return now.quorum.voters.contains(voter.first); };
        if (controller.clusterId != broker.clusterId || !isVoter(controller) || isVoter(broker) ||
            !isCompleteMetadata(&now) || now.quorum.created <= before.created ||
            !std::ranges::all_of(before.voters, stillVotes)) {
            return false;
        }
        ReplicasByKey replicas = replicasIn(case_, broker.logDirs);
        for (const std::shared_ptr<const Directory>& logDir : case_.directoriesOf(broker.logDirs)) {
            addReplicasIn(logDir, PartitionDirState::Stray, replicas);
        }
        const auto isOld = [&now](const PartitionDir& each) { return beginsBeforeCluster(each, now); };
        return anyReplica(replicas, isOld) &&
               !anyReplica(replicas, [&](const PartitionDir& each) { return isOld(each) && hasHadTopicOf(now, each); });
    }

    /// Null if the node's metadata is that of a peer.
    const Directory* metadataLogDirOf(const Broker& node) const
    {
        for (const std::size_t i : node.logDirs) {
            const Directory& logDir = *case_.logDirs()[i].directory;
            if (const auto found = logDir.find(kClusterMetadataDir); found && found.value()) {
                return &logDir;
            }
        }
        return nullptr;
    }

    void checkControllers()
    {
        std::vector<Broker> nodes;
        std::ranges::copy_if(case_.brokers(), std::back_inserter(nodes), [](const Broker& node) {
            return node.inView && node.nodeId && node.cluster != nullptr && !node.successor;
        });
        const auto createdAt = [](const Broker& node) { return node.cluster->quorum.created; };
        if (std::ranges::adjacent_find(nodes, std::not_equal_to{}, createdAt) == nodes.end() ||
            std::ranges::all_of(nodes, isVoter)) {
            return;
        }
        std::erase_if(nodes, [this](const Broker& node) { return metadataLogDirOf(node) == nullptr; });
        std::set<const Broker*> controllers;
        std::set<const Broker*> brokers;
        for (const Broker& broker : nodes) {
            for (const Broker& controller : nodes) {
                if (hasForgotten(controller, broker)) {
                    controllers.insert(&controller);
                    brokers.insert(&broker);
                }
            }
        }
        if (!brokers.empty()) {
            reportEmptyControllers(controllers, brokers);
        }
    }

    void reportEmptyControllers(const std::set<const Broker*>& controllers, const std::set<const Broker*>& brokers)
    {
        const TimestampMs created = *(*controllers.begin())->cluster->quorum.created;
        // A broker that has joined the new quorum continues its own copy with the new records.
        const auto isFit = [created](const Broker* each) {
            return each->cluster->isWhole() && each->cluster->lastTime < created;
        };
        const Broker* const source = std::ranges::max(
            brokers, {}, [&](const Broker* each) { return std::pair(isFit(each), each->cluster->asOf); });
        const std::string copy = paths_.shown(*metadataLogDirOf(*source), kClusterMetadataDir);
        std::string command;
        for (const Broker* const controller : controllers) {
            const Directory& logDir = *metadataLogDirOf(*controller);
            command += fmt::format("{0}mkdir {1} && mv {2} {1} && cp -a {3} {2}", command.empty() ? "" : " && ",
                                   paths_.asideOf(case_.indexOf(&logDir)),
                                   shellPath(paths_.shown(logDir, kClusterMetadataDir)), shellPath(copy));
        }
        std::set<const Broker*> concerned = brokers;
        concerned.insert(controllers.begin(), controllers.end());
        for (const Broker* const node : concerned) {
            FindingDraft finding = draftFor(*node, "controllers-empty", std::ssize(source->cluster->topics));
            finding.dir = kClusterMetadataDir;
            finding.fact("source", escapeName(copy)).fact("created", created).fact("move", command);
            if (!isFit(source)) {
                finding.variant("copy-unfit");
            }
            found_.push_back(std::move(finding).finish());
        }
    }

    const Case& case_;
    const AdoptionPaths paths_;
    const RunContext context_;
    std::vector<Finding> found_;
};

} // namespace

std::vector<Finding> checkLostMetadata(const Case& subject, const std::string& workingDir, const RunContext& context)
{
    return LostMetadataCheck(subject, workingDir, context).run();
}

} // namespace core
