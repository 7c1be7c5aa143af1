// Kafka has tools to create topics, change their settings and commit offsets. It has none to set a leader epoch or the
// next producer ID, so those two commands repeat an ordinary operation that raises the number as a side effect.

#include "core/diagnosis/adoption/adoption_commands.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/shell_word.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

// A line that calls several tools sets a variable first, so that the user fills in the placeholder only once.
constexpr const char* kSetServerVariable = "server=HOST:PORT; ";
constexpr const char* kBootstrapVariable = "--bootstrap-server $server";

/// With more topics or groups than this, raiseEpochsCommand() and commitAgainCommand() address all of the new cluster,
/// which keeps the line short. An extra election moves no records, and an extra commit changes no offset. The commands
/// that create topics or change their retention must name each topic.
constexpr std::size_t kMostNamedForAdoption = 10;

std::set<std::string> topicsOf(const AdoptedPartitions& partitions)
{
    std::set<std::string> topics;
    for (const AdoptedPartition* const partition : partitions) {
        topics.insert(partition->key.topic);
    }
    return topics;
}

/// What the new cluster needs of one topic, as far as the old files tell.
struct NeededTopic {
    std::int64_t partitionCount = 0;
    std::size_t replicationFactor = 0;
    bool compacted = false;
    bool exists = false; // with too few partitions
};

std::map<std::string, NeededTopic> neededTopicsOf(const AdoptedPartitions& missing, const Adoption& adoption)
{
    std::map<std::string, NeededTopic> topics;
    for (const AdoptedPartition* const partition : missing) {
        NeededTopic& topic = topics[partition->key.topic];
        topic.partitionCount = std::max(topic.partitionCount, std::int64_t{partition->key.partition} + 1);
        topic.replicationFactor = std::max(topic.replicationFactor, replicaCountOf(*partition, adoption));
        // The old settings are lost, so the policy is guessed from the best old replica: by its cleaner checkpoint, or
        // by the name of a well-known topic. "compact,delete" cannot be told from "compact", which deletes less.
        topic.compacted = topic.compacted || cleanupPolicyOf(partition->best.files, Settings{}).compacts;
        topic.exists = partition->newTopic != nullptr;
    }
    return topics;
}

/// Returns the options for kafka-topics.sh.
std::string topicsToolOptionsFor(const NeededTopic& topic)
{
    if (topic.exists) {
        return fmt::format("--alter --partitions {}", topic.partitionCount);
    }
    // The old settings are lost, and the default retention would delete old records. It does not apply to compaction.
    const char* const config =
        topic.compacted ? "--config cleanup.policy=compact" : "--config retention.ms=-1 --config retention.bytes=-1";
    return fmt::format("--create --partitions {} --replication-factor {} {}", topic.partitionCount,
                       topic.replicationFactor, config);
}

} // namespace

std::size_t replicaCountOf(const AdoptedPartition& partition, const Adoption& adoption)
{
    // A topic can be without partitions if the metadata log ends between its TopicRecord and its PartitionRecords. It
    // then shows no number of replicas, and is treated like a topic that does not exist.
    if (partition.newTopic != nullptr && !partition.newTopic->partitions.empty()) {
        if (partition.newPartition != nullptr) {
            return partition.newPartition->replicas.size();
        }
        // A partition that is added to a topic gets as many replicas as the topic's first.
        const auto& [number, firstPartition] = *partition.newTopic->partitions.begin();
        return firstPartition.replicas.size();
    }

    // The files of a single broker do not show how many replicas there were.
    constexpr std::size_t kUsualReplicas = 3;
    const std::size_t wanted = partition.oldReplicaCount > 1 ? partition.oldReplicaCount : kUsualReplicas;

    // Kafka refuses more replicas than it has brokers. The metadata misses the brokers that have never started, so the
    // brokers in the case are counted too: until the partition exists, `targets` has one log dir of each new broker.
    const std::size_t registeredBrokers = adoption.metadata->quorum.brokers.size();
    const std::size_t brokers = std::max({registeredBrokers, partition.targets.size(), std::size_t{1}});
    return std::min(wanted, brokers);
}

std::string createTopicsCommand(const AdoptedPartitions& missing, const Adoption& adoption)
{
    std::vector<std::string> commands;
    for (const auto& [name, topic] : neededTopicsOf(missing, adoption)) {
        commands.push_back(fmt::format("kafka-topics.sh {} {} --topic {}", kBootstrapVariable,
                                       topicsToolOptionsFor(topic), shellWord(name)));
    }
    return fmt::format("{}{}", kSetServerVariable, fmt::join(commands, " && "));
}

std::string keepRecordsCommand(const AdoptedPartitions& partitions)
{
    std::vector<std::string> commands;
    for (const std::string& topic : topicsOf(partitions)) {
        commands.push_back(fmt::format("kafka-configs.sh {} --alter --add-config retention.ms=-1,retention.bytes=-1 "
                                       "--entity-type topics --entity-name {}",
                                       kBootstrapVariable, shellWord(topic)));
    }
    return fmt::format("{}{}", kSetServerVariable, fmt::join(commands, " && "));
}

std::string raiseEpochsCommand(const AdoptedPartitions& partitions)
{
    // Each election raises the leader epoch, but a preferred election happens only if the first replica is not the
    // leader. So each run reads the assignment, moves the first replica to the end, and elects the new first one.
    // The assignment is read when the command runs, because the topics may not exist yet.
    //
    // This filter turns each line "Topic: t  Partition: 0 ... Replicas: 1,2,3  Isr: ..." of --describe into
    // {"topic":"t","partition":0,"replicas":[2,3,1]}, and joins them into the JSON file that the other two tools read.
    constexpr const char* kRotateReplicas =
        R"(sed -nE 's/.*Topic: (\S+)\s+Partition: ([0-9]+).*\sReplicas: ([0-9]+),([0-9,]+)\s+Isr.*/)"
        R"({"topic":"\1","partition":\2,"replicas":[\4,\3]}/p' | paste -sd, | sed 's/.*/{"partitions":[&]}/')";

    const std::set<std::string> topics = topicsOf(partitions);
    std::string topicOption;
    if (topics.size() <= kMostNamedForAdoption) {
        // --topic takes a regular expression, in which the tool reads a comma as "or".
        topicOption = " --topic " + shellWord(fmt::format("{}", fmt::join(topics, ",")));
    }

    return kSetServerVariable +
           fmt::format("kafka-topics.sh {server} --describe{topics} | {rotate} >rotated.json && "
                       "kafka-reassign-partitions.sh {server} --execute --reassignment-json-file rotated.json && "
                       "kafka-leader-election.sh {server} --election-type preferred --path-to-json-file rotated.json",
                       fmt::arg("server", kBootstrapVariable), fmt::arg("topics", topicOption),
                       fmt::arg("rotate", kRotateReplicas));
}

std::string skipProducerIdsCommand(std::int64_t highestOldId)
{
    // Kafka's tools take one ID per start of a JVM, so this line speaks the protocol itself. It sends InitProducerId
    // requests until the ID in a response is above the old ones.
    //   Request:  size 16, API key 22, version 1, correlation ID 0, no client ID, no transactional ID, timeout 0.
    //   Response: 14 bytes (size, correlation ID, throttle time, error code), the producer ID, 2 bytes of epoch.
    // Each request uses up one ID, so about `highestOldId` requests are enough. A refusal has the ID -1. The 300,000
    // extra attempts make the line give up after about a minute of refusals.
    return fmt::format(
        R"py(python3 -c 'import socket,struct,sys; s=socket.create_connection(sys.argv[1].rsplit(":",1)); )py"
        R"py(sys.exit(not any(s.send(struct.pack(">ihhihhi",16,22,1,0,-1,-1,0)) and )py"
        R"py(struct.unpack(">14xq2x",s.recv(24,socket.MSG_WAITALL))[0]>{0} for _ in range({0}+300000)))' )py"
        "HOST:PORT",
        highestOldId);
}

Command commitAgainCommand(const std::set<std::string>& groups)
{
    Command command("kafka-consumer-groups.sh --bootstrap-server HOST:PORT");
    if (groups.size() > kMostNamedForAdoption) {
        command.add("--all-groups");
    } else {
        for (const std::string& group : groups) {
            command.add("--group %1", {word::value(group)});
        }
    }
    return command.add("--all-topics --reset-offsets --to-current --execute");
}

} // namespace core
