#include "core/diagnosis/replica_survey/partition_assignment.h"

#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// No record assigns the metadata log itself. Its replicas are the voters of the quorum.
/// A quorum has no ISR, so that stays empty, and code that reads the ISR must test for the metadata log first.
std::optional<Assignment> assignmentOfMetadataLog(const ClusterState& cluster)
{
    if (cluster.quorum.voters.empty()) {
        return std::nullopt;
    }
    Assignment assignment;
    for (const auto& [nodeId, voter] : cluster.quorum.voters) {
        assignment.state.replicas.push_back(nodeId);
    }
    return assignment;
}

} // namespace

std::optional<Assignment> assignmentOf(const ClusterState& cluster, const std::string& dir, const Settings& settings)
{
    if (dir == kClusterMetadataDir) {
        return assignmentOfMetadataLog(cluster);
    }

    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    const ClusterTopic* const topic = name ? cluster.topicNamed(name->topic) : nullptr;
    if (topic == nullptr) {
        return std::nullopt;
    }
    const ClusterPartition* const state = cluster.partitionOf(topic->id, name->partition);
    if (state == nullptr) {
        return std::nullopt;
    }

    Assignment assignment = assignmentOf(*state, settings);
    assignment.topicId = topic->id;
    return assignment;
}

Assignment assignmentOf(const ClusterPartition& state, const Settings& settings)
{
    Assignment assignment{state};
    // `settings` has the values from all sources, including the metadata. The fallbacks are Kafka's defaults.
    assignment.uncleanElection = givenFlag(settings, {"unclean.leader.election.enable"}).value_or(false);
    assignment.minIsr = givenNumber(settings, {"min.insync.replicas"}).value_or(assignment.minIsr);
    return assignment;
}

} // namespace core
