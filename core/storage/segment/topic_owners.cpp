#include "core/storage/segment/topic_owners.h"

#include <algorithm>
#include <fnmatch.h>

#include "core/base/kafka_names.h"

namespace core {

namespace {

constexpr TopicOwner kTopicOwners[] = {
    {"Kafka", OwnerNeeds::CompactOnly, {kOffsetsTopic, kTransactionTopic}},
    {"MirrorMaker 2",
     OwnerNeeds::CompactOnly,
     {"mm2-offset-syncs.*.internal", "*.checkpoints.internal", "mm2-offsets.*.internal", "mm2-status.*.internal"}},
    {"Kafka Connect (offset.storage.topic)",
     OwnerNeeds::CompactOnly,
     {"*connect[-_.]offsets", "*connect-cluster-offsets"},
     {R"(\["*",*{*}\])", R"({"schema":null,"payload":\["*",{*}\]})"},
     {"{*"}},
    {"Kafka Connect (config.storage.topic)",
     OwnerNeeds::CompactOnly,
     {"*connect[-_.]configs", "*connect-cluster-configs", "mm2-configs.*.internal"},
     {"connector-*", "task-*", "session-key"},
     {R"({"properties":*)", R"({*"algorithm":*"Hmac*)"},
     true},
    {"Kafka Connect (status.storage.topic)",
     OwnerNeeds::CompactOnly,
     {"connect[-_.]status", "*[-_.]connect[-_.]status", "*connect-cluster-status"},
     {"status-connector-*", "status-task-*"},
     {R"({"state":*)"}},
    {"Schema Registry",
     OwnerNeeds::CompactOnly,
     {"_schemas"},
     {R"({*"keytype":*"SCHEMA"*)", R"({*"keytype":*"NOOP"*)", R"({*"keytype":*"CONFIG"*)"},
     {"*"},
     true},
    {"Debezium (schema history)",
     OwnerNeeds::KeepForever,
     {"schemahistory.*", "schema-history.*", "dbhistory.*"},
     {""},
     {R"({*"source"*"position"*"ddl"*)", R"({*"source"*"position"*"tableChanges"*)"},
     true},
    {.name = "ksqlDB (command topic)",
     .requirement = OwnerNeeds::KeepCommands,
     .topics = {"_confluent-ksql-*_command_topic"},
     .singlePartition = true},
    {"Confluent Platform", OwnerNeeds::CompactOnly, {"_confluent-command", "_confluent-license"}},
    // Control Center and ksqlDB give their Streams topics settings of their own.
    {"Confluent Platform", OwnerNeeds::None, {"_confluent*"}},
    // Stores of stream-stream joins keep duplicates, so their changelogs are not compacted.
    {"Kafka Streams (join)",
     OwnerNeeds::None,
     {"*-KSTREAM-JOIN*-changelog", "*-KSTREAM-OUTER*-changelog", "*-join-store-changelog"}},
    {"Kafka Streams (changelog)", OwnerNeeds::Compact, {"*-STATE-STORE-*-changelog", "*[sS]tore-changelog"}},
    {.name = "Kafka Streams (changelog)",
     .requirement = OwnerNeeds::Compact,
     .topics = {"*-changelog"},
     .prefixedByGroup = true},
    {"Kafka Streams (repartition)", OwnerNeeds::NoCompaction, {"*-repartition"}},
};

} // namespace

bool matchesAny(const Globs& globs, const std::string& text)
{
    return std::ranges::any_of(
        globs, [&text](const char* glob) { return glob != nullptr && fnmatch(glob, text.c_str(), 0) == 0; });
}

std::span<const TopicOwner> topicOwners()
{
    return kTopicOwners;
}

OwnerNeeds needsOfTopic(const std::string& topic)
{
    for (const TopicOwner& owner : kTopicOwners) {
        if (!owner.prefixedByGroup && matchesAny(owner.topics, topic)) {
            return owner.requirement;
        }
    }
    return OwnerNeeds::None;
}

} // namespace core
