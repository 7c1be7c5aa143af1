// Compares the topics of known applications (core/storage/segment/topic_owners.h) with the settings that these require.
// The owner is recognised by the topic's name, or else by its first records.

#include <algorithm>

#include "core/case/commands/command_fact.h"
#include "core/case/commands/kafka_commands.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/storage/segment/topic_owners.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// What Debezium itself accepts as unlimited.
constexpr std::int64_t kFiveYearsMs = std::int64_t{5} * 365 * 86'400'000;

/// Printable ASCII, so that matching does not depend on the locale.
std::string matchableText(const std::optional<Bytes>& bytes)
{
    constexpr std::size_t kMatchedBytes = 2048;
    std::string text;
    for (const std::byte byte : bytes ? bytes->first(std::min(bytes->size(), kMatchedBytes)) : Bytes()) {
        text += byte >= std::byte{' '} && byte <= std::byte{'~'} ? std::to_integer<char>(byte) : '?';
    }
    return text;
}

const TopicOwner* ownerOf(const TopicContext& topic)
{
    const std::string& name = topic.key.topic;
    const auto isPrefix = [&name](const Group& group) { return name.starts_with(group.id + '-'); };
    for (const TopicOwner& owner : topicOwners()) {
        if (matchesAny(owner.topics, name) &&
            (!owner.prefixedByGroup || std::ranges::any_of(topic.groups.groups, isPrefix))) {
            return &owner;
        }
    }

    constexpr int kSampledRecords = 4;
    const TopicOwner* found = nullptr;
    int recordsLeft = kSampledRecords;
    topic.sample([&](const BatchHeader&, const Record& record) {
        const std::string key = matchableText(record.key);
        for (const TopicOwner& owner : topicOwners()) {
            if (matchesAny(owner.keys, key) && matchesAny(owner.values, matchableText(record.value))) {
                found = &owner;
            }
        }
        return found == nullptr && --recordsLeft > 0;
    });
    return found;
}

bool hasLimitedRetentionTime(const CleanupPolicy& policy)
{
    return policy.retentionMs >= 0 && policy.retentionMs < kFiveYearsMs;
}

/// Returns the settings that the owner requires, or null if the topic has them.
const char* unmetSettings(const TopicContext& topic, OwnerNeeds requirement)
{
    const CleanupPolicy& policy = topic.policy;
    switch (requirement) {
    case OwnerNeeds::CompactOnly:
        return policy.deletes ? "cleanup.policy=compact" : nullptr;
    case OwnerNeeds::Compact:
        return policy.compacts ? nullptr : "cleanup.policy=compact";
    case OwnerNeeds::NoCompaction:
        return policy.compacts ? "cleanup.policy=delete" : nullptr;
    case OwnerNeeds::KeepForever:
    case OwnerNeeds::KeepCommands:
        if (policy.compacts || hasLimitedRetentionTime(policy) ||
            givenNumber(topic.check.settings(), {"retention.bytes", "log.retention.bytes"}) >= 0) {
            return "retention.ms=-1,retention.bytes=-1,cleanup.policy=delete";
        }
        break;
    case OwnerNeeds::None:
        break;
    }
    return nullptr;
}

/// Adds when retention deletes the last record of the partition.
void addRetentionDeadline(const TopicContext& topic, FindingDraft& finding)
{
    const std::optional<TimestampMs> last = topic.lastRecordTime();
    if (!last) {
        return;
    }
    const std::int64_t retentionMs = topic.policy.retentionMs;
    finding.variant(topic.check.isRetentionGiven() ? "expires" : "expires-by-default");
    finding.fact("retention", retentionMs).fact("expiresAt", *last + retentionMs);
}

void checkOwnerSettings(const TopicContext& topic, const TopicOwner& owner)
{
    // KeepForever is Debezium's schema history, and KeepCommands the command topic of ksqlDB.
    const bool isHistory = owner.requirement == OwnerNeeds::KeepForever;
    const bool needsAllRecords = isHistory || owner.requirement == OwnerNeeds::KeepCommands;
    const char* const unmet = unmetSettings(topic, owner.requirement);

    // A broker's default says nothing about a topic whose own settings are unknown. The sources above BrokerFile are
    // the cluster metadata and what the user has given.
    const char* const decisiveSetting = needsAllRecords ? "retention.ms" : "cleanup.policy";
    const bool knowsSettings = topic.replicas.knowsOverrides(topic.key.topic) ||
                               topic.check.settings().sourceOf(decisiveSetting) > SettingSource::BrokerFile;

    // Kafka Streams chooses other policies for some kinds of store, so a policy that the topic sets itself is accepted.
    const bool isOfStreams = owner.requirement == OwnerNeeds::Compact || owner.requirement == OwnerNeeds::NoCompaction;
    if (isOfStreams && (!knowsSettings || topic.replicas.overrideOf(topic.key.topic, "cleanup.policy"))) {
        return;
    }

    // A log start offset above 0 shows lost state if retention applies. But a replica of a compacted topic can start
    // above 0 too, and without the topic's settings or the root files nothing tells whether it is compacted.
    const bool retentionHarms =
        unmet != nullptr && topic.policy.deletes && owner.requirement != OwnerNeeds::NoCompaction;
    const bool lost =
        topic.start.value > 0 && (isHistory || (retentionHarms && (knowsSettings || topic.partition.root->known)));
    if (!lost && (unmet == nullptr || !knowsSettings)) {
        return;
    }

    FindingDraft finding = topic.draft(lost ? "topic-state-deleted" : "topic-owner-settings", Severity::Degraded);
    finding.fact("owner", owner.name);
    finding.inferred = true;
    if (lost) {
        finding.fact("lastDeleted", topic.start + -1).variant(isHistory ? "history" : "state");
    }
    if (unmet != nullptr) {
        finding.fact("required", unmet);
        finding.phrase("command", commandFact(alterTopicCommand(topic.key.topic, unmet)));
        if (knowsSettings && retentionHarms && hasLimitedRetentionTime(topic.policy)) {
            addRetentionDeadline(topic, finding);
        }
    } else { // records were deleted, but the settings are right by now
        finding.severity = Severity::Info;
        finding.variant("corrected");
    }
    topic.check.report(std::move(finding));
}

} // namespace

bool checkTopicOwner(const TopicContext& topic)
{
    const TopicOwner* const owner = ownerOf(topic);
    if (owner == nullptr) {
        return false;
    }

    // The first local partition speaks for the topic. The others do so only if they ever had records.
    const std::vector<std::int32_t> local = topic.replicas.partitionsOf(topic.key.topic);
    const bool isFirst = local.empty() || local.front() == topic.key.partition;
    const bool isWorthReporting = isFirst || topic.end > Offset{0};
    if (!isWorthReporting) {
        return true;
    }
    checkOwnerSettings(topic, *owner);

    const ClusterTopic* const known = topic.replicas.metadataOf(topic.key.topic);
    const std::int64_t highestLocal = local.empty() ? 0 : local.back();
    const std::int64_t partitions = known != nullptr ? std::ssize(known->partitions) : highestLocal + 1;
    if (owner->singlePartition && partitions > 1) {
        FindingDraft finding = topic.draft("topic-owner-settings", Severity::Degraded);
        finding.variant("partitions").fact("owner", owner->name).fact("partitions", partitions);
        topic.check.report(std::move(finding));
    }
    return true;
}

} // namespace core
