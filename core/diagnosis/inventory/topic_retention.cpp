// A setting of the topic overrides the broker's default. So a value is only known to be the broker's if both are
// known: the topic's own settings, from the KRaft metadata or from a description, and the broker's defaults.

#include "core/diagnosis/inventory/topic_retention.h"

#include <algorithm>

#include "core/case/case_evidence.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/cleanup_policy.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

using SettingNames = std::initializer_list<const char*>;

struct OwnSettings {
    bool known = false; // otherwise the topic may set anything
    std::map<std::string, std::string> values = {};
};

OwnSettings ownSettingsOf(const Case& subject, const Broker& broker, const PartitionDir& partition)
{
    const std::string& topic = partition.name->topic;
    // A described topic without settings of its own only shows in the described partitions.
    OwnSettings own{.known = subject.evidence().partitions.contains(partition.dir)};
    // `cluster` is the replayed KRaft metadata. If records of it were skipped, one of them may have set something.
    if (broker.cluster != nullptr) {
        own.known |= broker.cluster->isWhole() && broker.cluster->topicNamed(topic) != nullptr;
        if (broker.cluster->topicConfigs.contains(topic)) {
            own.values = broker.cluster->topicConfigs.at(topic);
        }
    }
    if (const auto& described = broker.settings.topics; described != nullptr && described->contains(topic)) {
        own.known = true;
        own.values.insert(described->at(topic).begin(), described->at(topic).end());
    }
    return own;
}

/// What a server.properties leaves out has Kafka's default, and a broker logs all its settings at startup.
bool knowsBrokerDefault(const Case& subject, const Broker& broker, const Settings& defaults, const char* name)
{
    const bool alone = subject.brokers().size() == 1;
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, alone);
    return defaults.sourceOf(name) != SettingSource::Default ||
           subject.evidence().propertiesOf(broker.nodeId, alone) != nullptr ||
           (story != nullptr && story->printed.contains("log.retention.hours"));
}

/// `names` are the settings that decide together. The first one is the main one.
SetOn whereSet(const Case& subject, const Broker& broker, const Settings& defaults, const OwnSettings& own,
               SettingNames names)
{
    const auto isGivenByUser = [&defaults](const char* name) {
        return defaults.sourceOf(name) == SettingSource::Given;
    };
    if (std::ranges::any_of(names, isGivenByUser)) {
        return SetOn::Given;
    }
    if (std::ranges::any_of(names, [&own](const char* name) { return own.values.contains(name); })) {
        return SetOn::Topic;
    }
    return own.known && knowsBrokerDefault(subject, broker, defaults, *names.begin()) ? SetOn::Broker : SetOn::Assumed;
}

} // namespace

Retention retentionOfTopic(const Case& subject, std::size_t logDir, const PartitionDir& partition)
{
    const Broker& broker = subject.brokerOf(logDir);
    const Settings settings = broker.settingsOf(partition);
    const Settings defaults = broker.settingsOf(std::string()); // no topic has an empty name
    const CleanupPolicy policy = cleanupPolicyOf(partition, settings);
    const OwnSettings own = ownSettingsOf(subject, broker, partition);

    Retention retention{.compacts = policy.compacts, .deletes = policy.deletes};
    if (knowsBrokerDefault(subject, broker, defaults, "retention.ms")) {
        retention.brokerMs = defaults.retentionMs;
    }

    // A built-in policy or retention is one that Kafka sets on an internal topic when it creates that topic.
    if (!policy.deletes) {
        retention.setOn =
            policy.builtInPolicy ? SetOn::Topic : whereSet(subject, broker, defaults, own, {"cleanup.policy"});
        return retention;
    }

    retention.ms = policy.retentionMs;
    retention.bytes = givenNumber(settings, {"retention.bytes", "log.retention.bytes"}).value_or(-1);
    const bool setByKafka = policy.builtInRetention && isKafkasOwnTopic(partition.name->topic);
    retention.setOn =
        setByKafka ? SetOn::Topic : whereSet(subject, broker, defaults, own, {"retention.ms", "retention.bytes"});
    return retention;
}

} // namespace core
