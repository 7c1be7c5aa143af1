// For each KRaft cluster that has a node outside the quorum, which is called a broker here:
//   1. Find the most advanced broker with records that a majority of the voters lacks, or may lack. This uses only log
//      end offsets and epochs, and ends the check for a healthy stopped cluster.
//   2. Read what those records change. A broker also fetches records that were never committed, and a minority may have
//      such records after any stop. So either no voter has them and none has run since, or they must have created a
//      topic that is on a disk, since a broker acts only on committed records.
//   3. Decide how sure it is. A copy of a running cluster is often behind on the nodes that were copied first.
//   4. Report the voters, with the command that gives them the best copy.

#include "core/diagnosis/brokers/rolled_back_voters.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/case/commands/command_fact.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/adoption/log_dir_names.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/answer_types/move_out.h"
#include "core/diagnosis/brokers/cluster_id_check.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

/// A node's own copy of the metadata log. It is intact, because the comparison of the replicas reports any other.
struct MetadataCopy {
    const Broker* node = nullptr;
    std::size_t logDir = 0;
    const Directory* directory = nullptr; // of that log dir
    std::vector<EpochEntry> epochs = {};

    std::int32_t nodeId() const { return *node->nodeId; }
    Offset end() const { return node->cluster->asOf; }
    std::int32_t lastEpoch() const { return node->cluster->lastEpoch; }
    const QuorumFacts& quorum() const { return node->cluster->quorum; }

    /// Up to where this copy has the records of `other`. From its first later epoch on, it has different ones.
    Offset endOfRecordsOf(const MetadataCopy& other) const
    {
        const auto isLater = [&other](const EpochEntry& each) { return each.epoch > other.lastEpoch(); };
        const auto later = std::ranges::find_if(epochs, isLater);
        return later == epochs.end() ? end() : std::min(end(), later->startOffset);
    }
    bool lacksRecordsOf(const MetadataCopy& other) const { return endOfRecordsOf(other) < other.end(); }
    bool hasGoneOnWithout(const MetadataCopy& other) const
    {
        return lacksRecordsOf(other) && lastEpoch() > other.lastEpoch();
    }
};

std::optional<MetadataCopy> intactMetadataCopyOf(const Case& subject, const Broker& node)
{
    if (node.cluster == nullptr || !node.cluster->isWhole() || !node.nodeId) {
        return std::nullopt;
    }
    for (const std::size_t logDir : node.logDirs) {
        const Directory& directory = *subject.logDirs()[logDir].directory;
        const Result<FileContent> file = directory.open(joinPath(kClusterMetadataDir, kLeaderEpochFile));
        if (!file || isLogNotSent(subject, logDir, kClusterMetadataDir)) {
            continue;
        }
        // A log without epochs is empty, and Broker::cluster is then that of a peer.
        LeaderEpochCheckpoint epochs = readLeaderEpochCheckpoint(file.value().bytes());
        if (!epochs.fault && !epochs.entries.empty()) {
            return MetadataCopy{&node, logDir, &directory, std::move(epochs.entries)};
        }
    }
    return std::nullopt;
}

bool isLessAdvancedCopy(const MetadataCopy* a, const MetadataCopy* b)
{
    return std::pair(a->lastEpoch(), a->end()) < std::pair(b->lastEpoch(), b->end());
}

class RollbackCheck {
public:
    RollbackCheck(const Case& subject, std::vector<const Broker*> nodes, const std::string& workingDir,
                  const RunContext& context)
        : case_(subject)
        , nodes_(std::move(nodes))
        , workingDir_(workingDir)
        , context_(context)
    {
        for (const Broker* const node : nodes_) {
            if (std::optional<MetadataCopy> copy = intactMetadataCopyOf(subject, *node)) {
                copies_.push_back(std::move(*copy));
            }
        }
    }

    std::vector<Finding> run() &&
    {
        findBrokerThatIsAhead();
        if (ahead_ == nullptr || !lacksCommittedChanges()) {
            return {};
        }

        std::vector<Finding> findings;
        for (const MetadataCopy* const voter : behind_) {
            FindingDraft finding = draftAbout(*voter);
            const bool isNote = finding.severity == Severity::Info;
            findings.push_back(std::move(finding).finish());
            if (isNote) { // one question is enough
                break;
            }
        }
        return findings;
    }

private:
    using Copies = std::vector<const MetadataCopy*>;

    Copies votersBehind(const MetadataCopy& broker) const
    {
        Copies behind;
        for (const MetadataCopy& each : copies_) {
            // A voter that has begun a new log has lost its disk, which emptied_controllers.cpp reports. The broker's
            // copy may no longer have its first record, so the time of its last one is compared too.
            const std::optional<TimestampMs>& created = each.quorum().created;
            const bool isOtherLog = created && (created != broker.quorum().created.value_or(*created) ||
                                                created > broker.node->cluster->lastTime);
            const bool isStoppedVoter = broker.quorum().voters.contains(each.nodeId()) && !each.node->wasRunning();
            if (isStoppedVoter && !isOtherLog && each.lacksRecordsOf(broker)) {
                behind.push_back(&each);
            }
        }
        return behind;
    }

    /// The voters that are not in the case may have been rolled back too, if none of those that are has the records.
    /// With so few voters, some side must be known to have been down, or else these may be copies of a running cluster.
    bool mayAllVotersBeBehind(const MetadataCopy& broker, const Copies& behind) const
    {
        const bool areSeenVotersBehind =
            !behind.empty() && behind.size() + unseenVoters(broker).size() == broker.quorum().voters.size();
        return areSeenVotersBehind && (isKnownToBeDown(*broker.node) || areAllDown(behind));
    }

    /// Step 1.
    void findBrokerThatIsAhead()
    {
        for (const MetadataCopy& broker : copies_) {
            const auto& voters = broker.quorum().voters;
            if (voters.contains(broker.nodeId()) || (ahead_ != nullptr && !isLessAdvancedCopy(ahead_, &broker))) {
                continue;
            }
            Copies behind = votersBehind(broker);
            const bool isMajority = 2 * behind.size() > voters.size();
            if (isMajority || mayAllVotersBeBehind(broker, behind)) {
                ahead_ = &broker;
                behind_ = std::move(behind);
            }
        }
    }

    std::optional<ClusterState> readUpTo(const MetadataCopy& copy, std::optional<Offset> end) const
    {
        Result<std::optional<ClusterState>> read = readClusterState(*copy.directory, context_, end);
        return read && read.value() && read.value()->isWhole() ? std::move(read).value() : std::nullopt;
    }

    /// Step 2. Broker::cluster does not serve here, because it includes the replicas that its peers know of.
    bool lacksCommittedChanges()
    {
        const auto endOfCommonRecords = [this](const MetadataCopy* voter) { return voter->endOfRecordsOf(*ahead_); };
        const MetadataCopy* const longest = std::ranges::max(behind_, {}, endOfCommonRecords);
        commonEnd_ = endOfCommonRecords(longest);
        const std::optional<ClusterState> before = readUpTo(*longest, commonEnd_);
        const std::optional<ClusterState> after = readUpTo(*ahead_, std::nullopt);
        if (!before || !after || before->asOf == Offset{0}) {
            return false;
        }

        findForgottenTopics(*before, *after);
        const bool isOnNoVoter = behind_.size() == ahead_->quorum().voters.size();
        return !forgottenTopics_.empty() || (isOnNoVoter && !hasAnyVoterGoneOn() && hasChanged(*before, *after));
    }

    /// An idle controller appends empty records, whose loss does no harm. ACLs and users are not read, so a long time
    /// counts as a change too, unless it may only be the time between two copies.
    bool hasChanged(const ClusterState& before, const ClusterState& after) const
    {
        constexpr std::int64_t kLongestUncommittedMs = 60'000;
        const bool isLongAfter = before.lastTime && after.lastTime &&
                                 *after.lastTime - *before.lastTime > kLongestUncommittedMs && areBrokersDown();
        return before.topics != after.topics || before.topicConfigs != after.topicConfigs ||
               before.brokerConfigs != after.brokerConfigs || before.nextProducerId != after.nextProducerId ||
               isLongAfter;
    }

    void findForgottenTopics(const ClusterState& before, const ClusterState& after)
    {
        const auto isNew = [&before](const auto& topic) { return !before.topics.contains(topic.first); };
        if (std::ranges::none_of(after.topics, isNew)) {
            return;
        }
        for (const Broker* const node : nodes_) {
            for (const auto& [key, replicas] : replicasIn(case_, node->logDirs)) {
                const std::string topicId = topicIdOf(replicas.front());
                if (after.topics.contains(topicId) && !before.topics.contains(topicId)) {
                    forgottenTopics_.insert(key.topic);
                }
            }
        }
    }

    bool isVoter(const Broker& node) const { return ahead_->quorum().voters.contains(node.nodeId.value_or(-1)); }

    bool hasAnyVoterGoneOn() const
    {
        return std::ranges::any_of(behind_,
                                   [this](const MetadataCopy* each) { return each->hasGoneOnWithout(*ahead_); });
    }

    bool hasAnyBrokerFollowed() const
    {
        return std::ranges::any_of(copies_, [this](const MetadataCopy& each) {
            return !isVoter(*each.node) && each.hasGoneOnWithout(*ahead_);
        });
    }

    /// Step 3. A dedicated controller writes no clean shutdown file, so its server log counts too.
    bool isKnownToBeDown(const Broker& node) const
    {
        if (node.source != BrokerSource::CrashedOrCopied) {
            return !node.wasRunning();
        }
        const LogStory* const story = case_.evidence().storyOf(node.nodeId, /*alone=*/false);
        return story != nullptr && !story->runs.empty() && story->runs.back().end != LoggedRun::End::Unknown;
    }

    bool areAllDown(const Copies& copies) const
    {
        return std::ranges::all_of(copies, [this](const MetadataCopy* each) { return isKnownToBeDown(*each->node); });
    }

    bool areBrokersDown() const
    {
        return std::ranges::all_of(nodes_,
                                   [this](const Broker* each) { return isVoter(*each) || isKnownToBeDown(*each); });
    }

    std::vector<std::int32_t> unseenVoters(const MetadataCopy& broker) const
    {
        std::vector<std::int32_t> unseen;
        for (const auto& [voter, directoryId] : broker.quorum().voters) {
            if (std::ranges::count(nodes_, std::optional(voter), &Broker::nodeId) == 0) {
                unseen.push_back(voter);
            }
        }
        return unseen;
    }

    /// A voter that was not rolled back can have more than any broker.
    const MetadataCopy& bestCopy() const
    {
        const MetadataCopy* best = ahead_;
        for (const MetadataCopy& each : copies_) {
            if (!each.lacksRecordsOf(*ahead_) && isLessAdvancedCopy(best, &each)) {
                best = &each;
            }
        }
        return *best;
    }

    Command restoreCommand(const std::string& source) const
    {
        Command commands;
        for (const MetadataCopy* const voter : behind_) {
            const std::string logDir = distinctPathInCommand(case_, *voter->directory, workingDir_);

            // Nothing is moved unless its replacement is at hand.
            commands.andThenApart(Command("test -d %1", {word::path(source)}));
            commands.andThen(moveOutCommand(logDir, {kClusterMetadataDir}));
            commands.andThen(Command("cp -a %1 %2/", {word::path(source), word::path(logDir)}));
        }
        return commands;
    }

    /// Step 4.
    FindingDraft draftAbout(const MetadataCopy& voter) const
    {
        const MetadataCopy& best = bestCopy();
        const std::string source = distinctPathInCommand(case_, *best.directory, workingDir_, kClusterMetadataDir);
        std::vector<std::int32_t> behind;
        std::ranges::transform(behind_, std::back_inserter(behind), &MetadataCopy::nodeId);

        FindingDraft finding = draftOfLogDir("kraft-voters-behind", Severity::Loss, kClusterMetadataDir, /*file=*/{});
        finding.logDir = static_cast<std::uint32_t>(voter.logDir);
        finding.fact("logEnd", commonEnd_).fact("otherLogEnd", best.end()).fact("otherNode", best.nodeId());
        finding.phrase("nodes", nodeIdsPhrase(behind));
        finding.phrase("change", commandFact(restoreCommand(source)));

        std::vector<const Directory*> inCommand{best.directory};
        std::ranges::transform(behind_, std::back_inserter(inCommand), &MetadataCopy::directory);
        if (std::optional<Text> legend = legendOfPlaceholders(case_, inCommand)) {
            finding.phrase("placeholders", std::move(*legend));
        }

        if (!forgottenTopics_.empty()) {
            finding.variant("topics").phrase("topics", namesPhrase({forgottenTopics_.begin(), forgottenTopics_.end()}));
        }
        if (hasAnyVoterGoneOn()) { // step 2 has then found topics
            finding.variant(hasAnyBrokerFollowed() ? "followed" : "gone-on");
        }

        // No copy explains voters that have gone on with other records.
        const bool mayBeEarlierCopy = !hasAnyVoterGoneOn() && !(areAllDown(behind_) && areBrokersDown());
        if (const std::vector<std::int32_t> unseen = unseenVoters(*ahead_); !unseen.empty()) {
            finding.variant("unseen-voters").phrase("others", nodeIdsPhrase(unseen)).severity = Severity::Info;
        } else if (mayBeEarlierCopy && !areAllDown(behind_) && !areBrokersDown()) {
            finding.variant("unless-copied").severity = Severity::Info;
        } else if (mayBeEarlierCopy) {
            finding.variant("unconfirmed");
        }
        if (finding.severity != Severity::Info) {
            finding.variant("leads");
        }
        return finding;
    }

    const Case& case_;
    const std::vector<const Broker*> nodes_; // of one cluster
    const std::string& workingDir_;
    const RunContext& context_;
    std::vector<MetadataCopy> copies_;

    const MetadataCopy* ahead_ = nullptr;
    Copies behind_;                         // the voters that lack records of `ahead_`
    Offset commonEnd_ = {};                 // none of them has its records from here on
    std::set<std::string> forgottenTopics_; // that those records have created, and that are on a disk
};

/// Combined nodes go back in time with their partitions, which the comparison of the replicas reports.
bool isOutsideQuorum(const Broker* node)
{
    return node->cluster != nullptr && !node->cluster->quorum.voters.contains(node->nodeId.value_or(-1));
}

} // namespace

std::vector<Finding> checkRolledBackVoters(const Case& subject, const std::string& workingDir,
                                           const RunContext& context)
{
    // A node has no peers if the case has two copies of one node, which are then from different times.
    std::map<std::string, std::vector<const Broker*>> nodesByCluster;
    for (const Broker& node : subject.brokers()) {
        if (node.kraft && !node.peerLogDirs.empty()) {
            nodesByCluster[node.clusterId].push_back(&node);
        }
    }

    const RunContext quiet = context.withoutProgress();
    std::vector<Finding> findings;
    for (auto& [clusterId, nodes] : nodesByCluster) {
        if (std::ranges::any_of(nodes, isOutsideQuorum)) {
            std::ranges::move(RollbackCheck(subject, std::move(nodes), workingDir, quiet).run(),
                              std::back_inserter(findings));
        }
    }
    return findings;
}

} // namespace core
