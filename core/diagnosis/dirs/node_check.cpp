// Checks what a node reads at startup besides its partitions (start-up 2.3 and 2.8): the names of the directories in
// each log dir, and for a KRaft node its metadata log and its place in the quorum.

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/broker/startup/start_node.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/storage/damage/missing_logs.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/metadata_snapshots.h"

namespace core {

namespace {

/// `metadataDir` is the index of the log dir that has the metadata log. All findings go to that one.
class KraftCheck {
public:
    KraftCheck(const std::vector<LogDirFacts>& logDirs, std::size_t metadataDir, const ClusterState& cluster,
               const RootSink& sink)
        : logDirs_(logDirs)
        , metadataDir_(metadataDir)
        , cluster_(cluster)
        , quorum_(cluster.quorum)
        , sink_(sink)
    {
    }

    /// Reports the reasons for which the startup model refuses the node.
    void checkStartupFaults(const Settings& settings, const StartIdentity& identity) const
    {
        std::vector<NodeFault> faults = nodeFaults(cluster_, settings, identity.nodeId);
        if (std::optional<NodeFault> voters = changedVotersFault(identity, settings)) {
            faults.push_back(std::move(*voters));
        }

        for (const NodeFault& fault : faults) {
            FindingDraft finding(fault.check, Severity::Fatal);
            finding.dir = fault.file == kBootstrapFile ? "" : kClusterMetadataDir;
            finding.file = fault.file;
            for (const TextArg& value : fault.reason.args.list()) {
                if (value.kind == FactKind::Name) {
                    finding.fact(value.key, value.text);
                } else {
                    finding.fact(value.key, value.number);
                }
            }
            if (!fault.variant.empty()) {
                finding.variant(fault.variant);
            }
            if (fault.check == kDuplicateTopicCheck) {
                addSides(finding, *quorum_.duplicateTopic);
            }
            finding.broker = fault.reason;
            report(std::move(finding));
        }
    }

    /// Kafka creates and deletes an index together with its .log file.
    void checkMissingLog() const
    {
        const LogDirFacts& logDir = logDirs_[metadataDir_];
        const Result<PartitionDir> log = glancePartition(logDir.directory, kClusterMetadataDir, logDir.root);
        if (log && lacksItsLogs(log.value())) {
            FindingDraft finding = draftOfLogDir("kraft-log-missing", Severity::Loss, kClusterMetadataDir, {});
            // The node keeps the topics of its snapshot, provided that this could be read completely.
            if (const Offset covered = coveredBySnapshot(log.value()); covered > Offset{0} && cluster_.isWhole()) {
                finding.variant("after-snapshot").fact("snapshotOffset", covered);
            }
            report(std::move(finding));
        }
    }

    /// Most of the data is older than the metadata log and unknown to it. A single such partition beside known
    /// topics is more likely a copy from another cluster.
    void checkMetadataReset(TimestampMs now) const
    {
        // `created` is the time of offset 0, and is unknown once the log has lost its beginning. If records are corrupt
        // or missing, it proves nothing that the metadata lacks a topic.
        const bool empty = cluster_.asOf == Offset{0};
        if (cluster_.lacksRecords() || (!empty && !quorum_.created)) {
            return;
        }

        const std::int64_t live = countOlder(PartitionDirState::Live, /*known=*/false);
        const std::int64_t unknown = live + countOlder(PartitionDirState::Stray, /*known=*/false);
        if (unknown < (cluster_.topics.empty() ? 1 : 2) || countOlder(PartitionDirState::Live, /*known=*/true) > 0) {
            return;
        }

        FindingDraft finding = draftOfLogDir("kraft-metadata-reset", Severity::Loss, kClusterMetadataDir, {});
        finding.plural(unknown).fact("topics", cluster_.topics.size());
        if (empty) {
            finding.variant("empty");
        } else {
            finding.fact("created", *quorum_.created).fact("age", std::max<std::int64_t>(0, now - *quorum_.created));
        }
        if (live == 0) {
            finding.variant("set-aside");
        }
        report(std::move(finding));
    }

    /// The metadata places replicas on a disk that the broker no longer has. They can stay without a leader, because
    /// the controller holds its election when the broker is unfenced, which can be before it learns the new directory.
    void checkReplacedLogDir(const StartIdentity& identity) const
    {
        std::set<std::string, std::less<>> usable{"", std::string(kMigratingDirectory),
                                                  std::string(kUnassignedDirectory)};
        std::set<std::string> present;
        for (const LogDirFacts& logDir : logDirs_) {
            const RootState& root = *logDir.root;
            const std::string* const id = root.meta ? root.meta->find("directory.id") : nullptr;
            if (id == nullptr || root.lock == LockState::Held) {
                return;
            }
            usable.insert(*id);
            // The broker has run on a disk that it shut down cleanly, but another of its disks may be new.
            if (!root.cleanMarker) {
                std::ranges::transform(logDir.partitions, std::inserter(present, present.end()), &PartitionFacts::dir);
            }
        }

        const std::int32_t node = identity.nodeId.value_or(-1);
        const bool moved = std::ranges::any_of(cluster_.assignedTo(node), [&](const AssignedPartition& each) {
            return !usable.contains(each.directory) &&
                   present.contains(each.topic + '-' + std::to_string(each.partition));
        });
        if (moved) {
            FindingDraft finding = draftOfLogDir("kraft-log-dir-replaced", Severity::Info, {}, kMetaPropertiesFile);
            report(std::move(finding.fact("node", node)));
        }
    }

    /// metadata.version can be raised only to a level that all registered nodes support, even those that are gone.
    void checkRegistrations(const ReleaseRules& rules) const
    {
        int newest = 0;
        for (const auto* const nodes : {&quorum_.brokers, &quorum_.controllers}) {
            for (const auto& node : *nodes) {
                newest = std::max(newest, node.second.newestLevel);
            }
        }

        for (const auto& [id, broker] : quorum_.brokers) {
            checkRegistration(id, broker, newest, nullptr);
        }
        for (const auto& [id, controller] : quorum_.controllers) {
            const bool removable = rules.unregistersControllers && !quorum_.voters.contains(id);
            checkRegistration(id, controller, newest, removable ? "former-controller" : "controller");
        }
    }

private:
    void report(FindingDraft finding) const { sink_(metadataDir_, std::move(finding).finish()); }

    /// `controller`: the variant for a controller; null for a broker.
    void checkRegistration(std::int32_t id, const NodeRegistration& node, int newest, const char* controller) const
    {
        if (node.newestLevel == 0 || node.newestLevel >= newest) {
            return;
        }
        // A node with an older version is normal during a rolling upgrade, also while it is down for its turn.
        constexpr std::int64_t kLongestUpgradeMs = 86'400'000;
        const bool staysDown =
            node.fenced && (!cluster_.lastTime || *cluster_.lastTime - node.since >= kLongestUpgradeMs);
        // A controller is gone if the voters are known and it is not among them.
        const bool gone = controller != nullptr ? !quorum_.voters.empty() && !quorum_.voters.contains(id) : staysDown;
        FindingDraft finding = draftOfLogDir("kraft-old-registration", gone ? Severity::Degraded : Severity::Info,
                                             kClusterMetadataDir, {});
        finding.fact("node", id).fact("level", node.newestLevel).fact("newestLevel", newest);
        if (controller != nullptr) {
            finding.variant(controller);
        }
        report(std::move(finding));
    }

    bool hasPartitionOf(const std::string& topicId) const
    {
        return std::ranges::any_of(logDirs_, [&](const LogDirFacts& logDir) {
            return std::ranges::count(logDir.partitions, topicId, &PartitionFacts::topicId) > 0;
        });
    }

    /// If two quorum leaders each created the topic, the side to keep is the one whose topic ID has partitions here.
    void addSides(FindingDraft& finding, const DuplicateTopic& duplicate) const
    {
        const TopicCreation& first = duplicate.first;
        const TopicCreation& second = duplicate.second;
        finding.fact("firstTopicId", first.id).fact("topicId", second.id);
        if (!first.leader || !second.leader || first.leader == second.leader) {
            return;
        }
        finding.variant("two-leaders").fact("firstOffset", first.offset);
        finding.fact("firstLeader", *first.leader).fact("leader", *second.leader);
        if (const bool keepFirst = hasPartitionOf(first.id); keepFirst != hasPartitionOf(second.id)) {
            finding.variant("side-known").fact("keep", keepFirst ? *first.leader : *second.leader);
            finding.fact("wipe", keepFirst ? *second.leader : *first.leader);
        }
    }

    bool predatesMetadata(const LogDirFacts& logDir, const std::string& dir) const
    {
        const Result<PartitionDir> partition = glancePartition(logDir.directory, dir, logDir.root);
        if (!partition || partition.value().segments.empty()) {
            return false;
        }
        const auto first = glanceSegment(partition.value(), partition.value().segments.front()).firstTimestamp;
        return first && (!quorum_.created || *first < *quorum_.created);
    }

    /// Partitions with records from before the metadata log, whose topic ID it does or does not know.
    std::int64_t countOlder(PartitionDirState state, bool known) const
    {
        std::int64_t count = 0;
        for (const LogDirFacts& logDir : logDirs_) {
            count += std::ranges::count_if(logDir.partitions, [&](const PartitionFacts& partition) {
                // A partition without a topic ID counts only if the metadata does not know its topic's name either.
                const std::string& id = partition.topicId;
                return partition.name && partition.name->state == state && partition.dir != kClusterMetadataDir &&
                       known == (cluster_.topics.contains(id) || quorum_.deletedTopicIds.contains(id)) &&
                       (!id.empty() || cluster_.topicNamed(partition.name->topic) == nullptr) &&
                       predatesMetadata(logDir, partition.dir);
            });
        }
        return count;
    }

    const std::vector<LogDirFacts>& logDirs_;
    std::size_t metadataDir_;
    const ClusterState& cluster_;
    const QuorumFacts& quorum_;
    const RootSink& sink_;
};

} // namespace

void checkNode(const std::vector<LogDirFacts>& logDirs, const CheckOptions& options, TimestampMs now,
               const RootSink& sink)
{
    const Release& release = options.settings.release;
    const ReleaseRules rules = rulesOf(release);
    if (const Text unknown = unknownInMetadata(options.cluster.get()); !unknown.empty()) {
        FindingDraft finding = draftOfLogDir("kraft-metadata-unknown", Severity::Info, {}, {});
        sink(0, std::move(finding.phrase("reason", unknown)).finish());
    }

    bool isKraftCheckDue = options.cluster != nullptr; // it runs once, for the first log dir with a metadata log
    for (std::size_t i = 0; i < logDirs.size(); ++i) {
        const Result<std::vector<DirEntry>> entries = logDirs[i].directory->names("");
        if (!entries) {
            continue;
        }
        for (const DirEntry& entry : entries.value()) {
            if (!logDirs[i].root->known || entry.kind != EntryKind::Directory) {
                continue;
            }
            const bool isDotted = failsOnDottedDeleteDir(entry.name, release);
            if (isDotted || !isKnownDirName(entry.name, rules)) {
                FindingDraft finding = draftOfLogDir("dir-unknown-to-version", Severity::Fatal, {}, entry.name);
                if (isDotted) {
                    finding.variant("dotted-topic");
                }
                sink(i, std::move(finding).finish());
            }
        }

        const StartIdentity identity = identityOf(*logDirs[i].directory, release);
        if (isKraftCheckDue && identity.metadataLog && !identity.zookeeper) {
            isKraftCheckDue = false;
            const KraftCheck check(logDirs, i, *options.cluster, sink);
            check.checkStartupFaults(options.settings, identity);
            check.checkMissingLog();
            check.checkMetadataReset(now);
            check.checkReplacedLogDir(identity);
            check.checkRegistrations(rules);
        }
    }
}

} // namespace core
