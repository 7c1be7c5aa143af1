// The policy comes from the first of these that applies:
//   1. A cleanup.policy that was set for the topic itself.
//   2. The policy with which Kafka creates an internal topic.
//   3. The broker's default, unless it says "delete" and there are signs of compaction.
//   4. Those signs: a cleaner checkpoint, or a topic name that a known application creates compacted.

#include "core/storage/segment/cleanup_policy.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/storage/segment/topic_owners.h"

namespace core {

namespace {

/// A value given under the broker's name is also stored under the topic's name, but is only a default.
/// SettingSource is ordered by rank: above BrokerFile are the cluster metadata and what the user gave.
bool isSetForTopic(const Settings& settings, const std::string& name)
{
    const std::string brokerName = "log." + name;
    return settings.sourceOf(name) > SettingSource::BrokerFile &&
           (settings.sourceOf(brokerName) != SettingSource::Given ||
            settings.given.at(brokerName) != settings.given.at(name));
}

/// The policy is the topic's, so the checkpoint of any of its partitions shows it.
bool hasCleanerCheckpoint(const PartitionDir& partition, const std::string& topic)
{
    return partition.cleanerPoint ||
           (partition.root != nullptr &&
            std::ranges::count(partition.root->cleanerPoints.entries, topic, &PartitionOffset::topic) > 0);
}

/// The settings with which a known application creates a topic of this name. They are only assumed if the real ones
/// are out of sight, in ZooKeeper. A log that no longer starts at offset 0 shows that the topic has other settings.
OwnerNeeds assumedNeeds(const PartitionDir& partition, const std::string& topic, const Settings& settings)
{
    // Only KRaft writes node.id. `settings.topics` has the topics for which the user gave the output of --describe.
    const bool kraft =
        partition.root != nullptr && partition.root->meta && partition.root->meta->find("node.id") != nullptr;
    const bool described = settings.topics && settings.topics->contains(topic);
    const bool hidden = !kraft && !described && settings.sourceOf("cleanup.policy") <= SettingSource::BrokerFile;
    return hidden && partition.logStart() <= Offset{0} ? needsOfTopic(topic) : OwnerNeeds::None;
}

} // namespace

bool configuresCompaction(const Settings& settings)
{
    return settings.cleanupPolicy.find("compact") != std::string::npos;
}

CleanupPolicy cleanupPolicyOf(const PartitionDir& partition, const Settings& settings)
{
    const std::string topic = partition.name ? partition.name->topic : std::string();
    const bool createdCompacted = topic == kOffsetsTopic || topic == kTransactionTopic;
    const bool internal = createdCompacted || topic == kShareStateTopic || topic == kRemoteLogMetadataTopic;
    const OwnerNeeds needs = internal ? OwnerNeeds::None : assumedNeeds(partition, topic, settings);
    const bool ownerCompacts = needs == OwnerNeeds::CompactOnly || needs == OwnerNeeds::Compact;
    const bool compacted = ownerCompacts || hasCleanerCheckpoint(partition, topic);

    // A cleaner checkpoint shows that the topic overrides a default of "delete" in server.properties.
    const bool overridden = settings.sourceOf("cleanup.policy") == SettingSource::BrokerFile && compacted &&
                            !configuresCompaction(settings);
    const bool configured = (settings.isGiven("cleanup.policy") || !settings.cleanupPolicy.empty()) && !overridden;

    CleanupPolicy policy;
    policy.known = configured || internal;
    policy.byOwner = ownerCompacts;
    policy.builtInPolicy = internal && !(configured && isSetForTopic(settings, "cleanup.policy"));
    if (configured && !policy.builtInPolicy) {
        policy.compacts = configuresCompaction(settings);
        policy.deletes = settings.cleanupPolicy.find("delete") != std::string::npos;
    } else {
        policy.compacts = internal ? createdCompacted : compacted;
        policy.deletes = !policy.compacts;
    }

    // `cleanerPoint` is this partition's entry in cleaner-offset-checkpoint.
    policy.everCompacted = policy.compacts || createdCompacted || partition.cleanerPoint.has_value();

    // Some topics are created with unlimited retention, which overrides the broker's default too.
    const bool createdUnlimited = topic == kRemoteLogMetadataTopic || needs == OwnerNeeds::KeepForever ||
                                  needs == OwnerNeeds::KeepCommands ||
                                  (topic == kShareStateTopic && rulesOf(settings.release).shareStateKeptForever);
    // The cluster metadata lists all overrides of a topic, so a retention.ms that it lacks was never set.
    const bool fromCluster = settings.sourceOf("cleanup.policy") == SettingSource::ClusterMetadata &&
                             settings.sourceOf("retention.ms") != SettingSource::Given;
    policy.builtInRetention = createdUnlimited && !fromCluster && !isSetForTopic(settings, "retention.ms");
    policy.retentionMs = policy.builtInRetention ? -1 : settings.retentionMs;
    return policy;
}

} // namespace core
