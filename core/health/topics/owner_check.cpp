// Topics in which a known application keeps its state, and the settings that it requires.

#include <algorithm>
#include <array>
#include <fnmatch.h>

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/health/topics/topic_context.h"
#include "core/insight/given_setting.h"

namespace core {

namespace {

enum class Requirement : std::uint8_t { CompactOnly, Compact, NoCompaction, KeepForever, None };

using Globs = std::array<const char*, 6>;

// NOLINTNEXTLINE(clang-analyzer-optin.performance.Padding): ordered for reading a short table
struct TopicOwner {
    const char* name;
    Requirement requirement;
    Globs topics = {};
    Globs keys = {};   // most of these topics can have any name, so their records count too; "" is a null key
    Globs values = {}; // of a record with such a key
    bool singlePartition = false;
    bool prefixedByGroup = false; // the name counts only if it starts with the id of a known group
};

// The first match counts.
constexpr TopicOwner kTopicOwners[] = {
    {"Kafka", Requirement::CompactOnly, {kOffsetsTopic, kTransactionTopic}},
    {"MirrorMaker 2",
     Requirement::CompactOnly,
     {"mm2-offset-syncs.*.internal", "*.checkpoints.internal", "mm2-offsets.*.internal", "mm2-status.*.internal"}},
    {"Kafka Connect (offset.storage.topic)",
     Requirement::CompactOnly,
     {"*connect[-_.]offsets", "*connect-cluster-offsets"},
     {R"(\["*",*{*}\])", R"({"schema":null,"payload":\["*",{*}\]})"},
     {"{*"}},
    {"Kafka Connect (config.storage.topic)",
     Requirement::CompactOnly,
     {"*connect[-_.]configs", "*connect-cluster-configs", "mm2-configs.*.internal"},
     {"connector-*", "task-*", "session-key"},
     {R"({"properties":*)", R"({*"algorithm":*"Hmac*)"},
     true},
    {"Kafka Connect (status.storage.topic)",
     Requirement::CompactOnly,
     {"connect[-_.]status", "*[-_.]connect[-_.]status", "*connect-cluster-status"},
     {"status-connector-*", "status-task-*"},
     {R"({"state":*)"}},
    {"Schema Registry",
     Requirement::CompactOnly,
     {"_schemas"},
     {R"({*"keytype":*"SCHEMA"*)", R"({*"keytype":*"NOOP"*)", R"({*"keytype":*"CONFIG"*)"},
     {"*"},
     true},
    {"Debezium (schema history)",
     Requirement::KeepForever,
     {"schemahistory.*", "schema-history.*", "dbhistory.*"},
     {""},
     {R"({*"source"*"position"*"ddl"*)", R"({*"source"*"position"*"tableChanges"*)"},
     true},
    // Stores of stream-stream joins keep duplicates, so their changelogs are not compacted.
    {"Kafka Streams (join)",
     Requirement::None,
     {"*-KSTREAM-JOIN*-changelog", "*-KSTREAM-OUTER*-changelog", "*-join-store-changelog"}},
    {"Kafka Streams (changelog)", Requirement::Compact, {"*-STATE-STORE-*-changelog", "*[sS]tore-changelog"}},
    {.name = "Kafka Streams (changelog)",
     .requirement = Requirement::Compact,
     .topics = {"*-changelog"},
     .prefixedByGroup = true},
    {"Kafka Streams (repartition)", Requirement::NoCompaction, {"*-repartition"}},
};

/// What Debezium itself accepts as unlimited.
constexpr std::int64_t kFiveYearsMs = std::int64_t{5} * 365 * 86'400'000;

bool matchesAny(const Globs& globs, const std::string& text)
{
    return std::ranges::any_of(
        globs, [&text](const char* glob) { return glob != nullptr && fnmatch(glob, text.c_str(), 0) == 0; });
}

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
    for (const TopicOwner& owner : kTopicOwners) {
        if (matchesAny(owner.topics, name) &&
            (!owner.prefixedByGroup || std::ranges::any_of(topic.groups.groups, isPrefix))) {
            return &owner;
        }
    }
    const TopicOwner* found = nullptr;
    int recordsLeft = 4;
    topic.sample({}, [&](const BatchHeader&, const Record& record) {
        const std::string key = matchableText(record.key);
        for (const TopicOwner& owner : kTopicOwners) {
            if (matchesAny(owner.keys, key) && matchesAny(owner.values, matchableText(record.value))) {
                found = &owner;
            }
        }
        return found == nullptr && --recordsLeft > 0;
    });
    return found;
}

/// The settings that the owner requires, if the topic has others.
const char* unmetSettings(const TopicContext& topic, Requirement requirement)
{
    const CleanupPolicy& policy = topic.policy;
    switch (requirement) {
    case Requirement::CompactOnly:
        return policy.deletes ? "cleanup.policy=compact" : nullptr;
    case Requirement::Compact:
        return policy.compacts ? nullptr : "cleanup.policy=compact";
    case Requirement::NoCompaction:
        return policy.compacts ? "cleanup.policy=delete" : nullptr;
    case Requirement::KeepForever:
        return policy.compacts || (policy.retentionMs >= 0 && policy.retentionMs < kFiveYearsMs) ||
                       givenNumber(topic.check.settings(), {"retention.bytes", "log.retention.bytes"}) >= 0
                   ? "retention.ms=-1,retention.bytes=-1,cleanup.policy=delete"
                   : nullptr;
    case Requirement::None:
        break;
    }
    return nullptr;
}

void checkOwnerSettings(const TopicContext& topic, const TopicOwner& owner)
{
    const bool history = owner.requirement == Requirement::KeepForever;
    const char* const unmet = unmetSettings(topic, owner.requirement);
    const bool known = topic.replicas.metadataOf(topic.key.topic) != nullptr ||
                       (history ? topic.check.isRetentionGiven() : topic.policy.known);
    // A replica of a compacted topic can start above 0, and without root files nothing tells that it is one.
    const bool lost = topic.start.value > 0 &&
                      (history || (unmet != nullptr && topic.policy.deletes && (known || topic.partition.root->known) &&
                                   owner.requirement != Requirement::NoCompaction));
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
        finding.fact("command", "kafka-configs.sh --bootstrap-server HOST:PORT --alter --entity-type topics "
                                "--entity-name " +
                                    shellWord(topic.key.topic) + " --add-config " + unmet);
        const std::int64_t retentionMs = topic.policy.retentionMs;
        const std::optional<TimestampMs> last = topic.lastRecordTime();
        if (known && last && topic.policy.deletes && retentionMs >= 0 && retentionMs < kFiveYearsMs &&
            owner.requirement != Requirement::NoCompaction) {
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
