// Kafka takes unclean.leader.election.enable from the first of these that has it: the topic, the dynamic settings of
// the active controller, those of the cluster, and that controller's server.properties.

#include "core/diagnosis/replicas/election_evidence.h"

#include <algorithm>

#include "core/base/byte_cursor.h"
#include "core/case/case_evidence.h"
#include "core/io/disk_file.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

const std::string& uncleanElectionSetting()
{
    static const std::string name = "unclean.leader.election.enable";
    return name;
}

std::optional<bool> uncleanElectionIn(const std::map<std::string, std::string>& values)
{
    const auto found = values.find(uncleanElectionSetting());
    return found == values.end() ? std::nullopt : settingFlag(found->second);
}

std::optional<bool> uncleanElectionOf(const TopicSettings& byResource, const std::string& resource)
{
    const auto found = byResource.find(resource);
    return found == byResource.end() ? std::nullopt : uncleanElectionIn(found->second);
}

std::optional<bool> dynamicUncleanElection(const ClusterState& cluster, const std::string& topic)
{
    if (const std::optional<bool> ofTopic = uncleanElectionOf(cluster.topicConfigs, topic)) {
        return ofTopic;
    }
    const auto enablesIt = [](const auto& node) { return uncleanElectionIn(node.second) == true; };
    if (std::ranges::any_of(cluster.brokerConfigs, enablesIt)) {
        return true;
    }
    return uncleanElectionOf(cluster.brokerConfigs, /*resource=*/"");
}

/// Returns the value that holds whatever the nodes' own files say, if there is one.
std::optional<bool> overridingUncleanElection(const Case& subject, const ClusterState* cluster,
                                              const std::string& topic)
{
    const Settings& stated = subject.given().settings;
    if (stated.sourceOf(uncleanElectionSetting()) == SettingSource::Given) {
        return uncleanElectionIn(stated.given);
    }

    // The output of --describe also lists the defaults of the broker that answered, so the metadata knows better.
    if (cluster != nullptr) {
        return dynamicUncleanElection(*cluster, topic);
    }
    const auto described = subject.brokerOf(subject.firstLogDirInView()).settings.topics;
    return described ? uncleanElectionOf(*described, topic) : std::nullopt;
}

bool areTooManyVotersStopped(const Case& subject, const QuorumFacts& quorum)
{
    const auto isStoppedVoter = [&quorum](const Broker& node) {
        return node.nodeId && quorum.voters.contains(*node.nodeId) && !node.successor && !node.wasRunning();
    };
    const auto stopped = std::ranges::count_if(subject.brokers(), isStoppedVoter);
    return stopped > 0 && 2 * stopped >= std::ssize(quorum.voters);
}

/// Mail and scp renew a file's time, so its content must fit too. The replicas that can be elected were the last to
/// leave the ISR, so older output has them in it. Any other follower may have been started and caught up since.
bool showsStoppedCandidateInSync(const Case& subject, const ClusterPartition& described, const Assignment& known)
{
    return std::ranges::any_of(described.isr, [&](std::int32_t node) {
        const auto isRunning = [node](const Broker& each) { return each.nodeId == node && each.wasRunning(); };
        const bool isCandidate = known.uncleanElection || std::ranges::count(known.state.isr, node) > 0 ||
                                 std::ranges::count(known.state.elr, node) > 0 ||
                                 std::ranges::count(known.state.lastKnownElr, node) > 0;
        return node != described.leader && isCandidate && std::ranges::none_of(subject.brokers(), isRunning);
    });
}

std::optional<std::int32_t> leaderDescribedLater(const Case& subject, const std::string& dir, const Assignment& known)
{
    const auto described = subject.evidence().partitions.find(dir);
    if (described == subject.evidence().partitions.end() ||
        showsStoppedCandidateInSync(subject, described->second, known)) {
        return std::nullopt;
    }
    const auto leader = std::ranges::find(subject.brokers(), std::optional(described->second.leader), &Broker::nodeId);
    const bool isLater = leader != subject.brokers().end() && isDescribedAfterStopOf(subject, *leader) == Tri::Yes;
    return isLater ? leader->nodeId : std::nullopt;
}

/// The joined settings keep only the last node ID, so the files are read again for the others. A pipe cannot be.
bool hasConfigFileOf(const Settings& stated, std::int32_t node)
{
    constexpr std::size_t kMostPropertiesBytes = std::size_t{1} << 20;

    const auto namesNode = [node](const std::string& path) {
        const Result<FileContent> file = openDiskFile(path);
        if (!file || file.value().bytes().size() > kMostPropertiesBytes) {
            return false;
        }
        Settings own;
        return readConfigFile(own, textOf(file.value().bytes())) && configuredNodeId(own) == node;
    };
    return configuredNodeId(stated) == node || std::ranges::any_of(stated.files, namesNode);
}

} // namespace

NodeEvidence evidenceOfNode(const Case& subject, std::optional<std::int32_t> node)
{
    const bool isOnlyNode = subject.brokers().size() == 1 && subject.brokers().front().nodeId == node;
    const Settings& stated = subject.given().settings;
    const bool hasConfigOption = !stated.files.empty() && (isOnlyNode || (node && hasConfigFileOf(stated, *node)));
    return {.hasSettings = subject.evidence().propertiesOf(node, isOnlyNode) != nullptr || hasConfigOption,
            .hasServerLog = subject.evidence().storyOf(node, isOnlyNode) != nullptr};
}

bool anyNodeElectsUncleanly(const Case& subject)
{
    const CaseEvidence& evidence = subject.evidence();
    const auto fileEnablesIt = [](const SettingsFile& file) { return uncleanElectionIn(file.properties) == true; };

    // A value in the node's file is that of its next start.
    const auto logEnablesIt = [&evidence](const LogStory& story) {
        if (uncleanElectionIn(story.printed) != true) {
            return false;
        }
        const SettingsFile* const file = evidence.propertiesOf(story.nodeId, /*alone=*/false);
        return file == nullptr || uncleanElectionIn(file->properties) != false;
    };
    return uncleanElectionIn(subject.given().settings.given) == true ||
           std::ranges::any_of(evidence.settings, fileEnablesIt) || std::ranges::any_of(evidence.stories, logEnablesIt);
}

Tri isDescribedAfterStopOf(const Case& subject, const Broker& broker)
{
    constexpr std::int64_t kToleranceMs = 60'000;

    std::optional<TimestampMs> oldest;
    for (const SettingsFile& file : subject.evidence().settings) {
        const auto saved = subject.evidence().modifiedMs.find(file.source);
        if (file.describesCluster && saved != subject.evidence().modifiedMs.end()) {
            const TimestampMs time{saved->second};
            oldest = std::min(oldest.value_or(time), time);
        }
    }

    if (!oldest || !broker.time || broker.timeGiven) {
        return Tri::Unknown;
    }
    if (*oldest + kToleranceMs < *broker.time) {
        return Tri::No;
    }
    return *broker.time + kToleranceMs < *oldest ? Tri::Yes : Tri::Unknown;
}

Assignment withElectionEvidence(Assignment assignment, const Case& subject, const ClusterState* cluster,
                                const std::string& dir)
{
    if (dir == kClusterMetadataDir) {
        return assignment;
    }

    const std::optional<bool> overriding = overridingUncleanElection(subject, cluster, dir.substr(0, dir.rfind('-')));
    assignment.overridesNodeSettings = overriding.has_value();
    assignment.uncleanElection |= overriding ? *overriding : anyNodeElectsUncleanly(subject);

    if (cluster != nullptr) {
        assignment.isQuorumDown = areTooManyVotersStopped(subject, cluster->quorum);
        assignment.laterLeader = leaderDescribedLater(subject, dir, assignment);
    }
    return assignment;
}

} // namespace core
