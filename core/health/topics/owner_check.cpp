// Topics of known applications against the settings that these require.

#include <algorithm>

#include "core/base/kafka_commands.h"
#include "core/health/topics/topic_context.h"
#include "core/segment/setting_value.h"
#include "core/segment/topic_owners.h"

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
    const TopicOwner* found = nullptr;
    int recordsLeft = 4;
    topic.sample({}, [&](const BatchHeader&, const Record& record) {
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

/// The settings that the owner requires, if the topic has others.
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
        return policy.compacts || (policy.retentionMs >= 0 && policy.retentionMs < kFiveYearsMs) ||
                       givenNumber(topic.check.settings(), {"retention.bytes", "log.retention.bytes"}) >= 0
                   ? "retention.ms=-1,retention.bytes=-1,cleanup.policy=delete"
                   : nullptr;
    case OwnerNeeds::None:
        break;
    }
    return nullptr;
}

void checkOwnerSettings(const TopicContext& topic, const TopicOwner& owner)
{
    const bool history = owner.requirement == OwnerNeeds::KeepForever;
    const char* const unmet = unmetSettings(topic, owner.requirement);
    const bool keeps = history || owner.requirement == OwnerNeeds::KeepCommands;
    // A broker's default says nothing about a topic whose own settings are unknown.
    const bool known =
        topic.replicas.knowsOverrides(topic.key.topic) ||
        topic.check.settings().sourceOf(keeps ? "retention.ms" : "cleanup.policy") > SettingSource::BrokerFile;
    const bool streams = owner.requirement == OwnerNeeds::Compact || owner.requirement == OwnerNeeds::NoCompaction;
    if (streams && (!known || topic.replicas.overrideOf(topic.key.topic, "cleanup.policy"))) {
        return;
    }
    // A replica of a compacted topic can start above 0, and without root files nothing tells that it is one.
    const bool lost = topic.start.value > 0 &&
                      (history || (unmet != nullptr && topic.policy.deletes && (known || topic.partition.root->known) &&
                                   owner.requirement != OwnerNeeds::NoCompaction));
    if (!lost && (unmet == nullptr || !known)) {
        return;
    }
    FindingDraft finding = topic.draft(lost ? "topic-state-deleted" : "topic-owner-settings", Severity::Degraded);
    finding.fact("owner", owner.name);
    if (lost) {
        finding.fact("lastDeleted", topic.start + -1).variant(history ? "history" : "state");
    }
    if (unmet != nullptr) {
        finding.fact("required", unmet);
        finding.fact("command", alterTopicCommand(topic.key.topic, unmet));
        const std::int64_t retentionMs = topic.policy.retentionMs;
        const std::optional<TimestampMs> last = topic.lastRecordTime();
        if (known && last && topic.policy.deletes && retentionMs >= 0 && retentionMs < kFiveYearsMs &&
            owner.requirement != OwnerNeeds::NoCompaction) {
            finding.variant("expires").fact("retention", retentionMs).fact("expiresAt", *last + retentionMs);
            if (!topic.check.isRetentionGiven()) {
                finding.variant("default-retention");
            }
        }
    } else {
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
    const std::vector<std::int32_t> local = topic.replicas.partitionsOf(topic.key.topic);
    const bool first = local.empty() || local.front() == topic.key.partition;
    if (first || topic.end > Offset{0}) {
        checkOwnerSettings(topic, *owner);
    }
    const ClusterTopic* const known = topic.replicas.metadataOf(topic.key.topic);
    const std::int64_t partitions =
        known != nullptr ? std::ssize(known->partitions) : std::int64_t{local.empty() ? 0 : local.back()} + 1;
    if (owner->singlePartition && partitions > 1 && (first || topic.end > Offset{0})) {
        FindingDraft finding = topic.draft("topic-owner-settings", Severity::Degraded);
        finding.variant("partitions").fact("owner", owner->name).fact("partitions", partitions);
        topic.check.report(std::move(finding));
    }
    return true;
}

} // namespace core
