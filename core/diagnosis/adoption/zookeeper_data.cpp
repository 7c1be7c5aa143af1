// Creating the topics again with kafka-topics.sh would go wrong in four ways, so the znodes are written directly,
// before any broker starts:
//   - New topic IDs would not match partition.metadata, and the new cluster ID not meta.properties. The old ones are
//   kept.
//   - The first replica would lead, and the others would truncate to its end. The best replica alone is put in the ISR.
//   - Leader epochs would begin at 0, below those of the batches and of the consumers' commits. They continue instead.
//   - Producer IDs would begin at 0, and a broker drops a new producer's batches as duplicates of the old producer with
//     that ID. The last block of IDs is set above the old ones.
// The topics' settings are lost. The default retention would delete old records, so retention is turned off.

#include "core/diagnosis/adoption/zookeeper_data.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/case/settings/broker_settings.h"
#include "core/diagnosis/adoption/best_old_replica.h"
#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

constexpr const char* kZnodeFile = "zookeeper-commands.txt";

/// Turns each line "TOPIC ID POLICY EPOCH REPLICAS..." into the znodes of a topic. There is one REPLICAS for each
/// partition, with the best replica first. ID is "-" for a topic from before Kafka 2.8. Written out, the znodes take
/// 200 bytes for each partition, too much for a screen.
constexpr const char* kTopicsToZnodes =
    R"(awk '{t="/brokers/topics/"$1; all=""; for(i=5;i<=NF;i++) all=all (i>5?",":"") "\"" (i-5) "\":[" $i "]"; )"
    R"(print "create /config/topics/" $1 " {\"version\":1,\"config\":{\"cleanup.policy\":\"" $3 )"
    R"("\",\"retention.ms\":\"-1\",\"retention.bytes\":\"-1\"}}"; )"
    R"(print "create " t " {\"version\":3," ($2=="-"?"":"\"topic_id\":\"" $2 "\",") "\"partitions\":{" all "}}"; )"
    R"(print "create " t "/partitions null"; for(i=5;i<=NF;i++) {p=t "/partitions/" (i-5); split($i,r,","); )"
    R"(print "create " p " null"; print "create " p "/state {\"version\":1,\"controller_epoch\":0,\"leader\":-1,)"
    R"(\"leader_epoch\":" $4 ",\"isr\":[" r[1] "]}"}}')";

struct RebuiltTopic {
    std::set<std::string> ids;
    bool compacted = false;
    std::int32_t highestEpoch = 0;
    std::vector<std::string> replicasByPartition; // such as "2,3,1"
};

/// Names and IDs come from disk, and end up in awk's fields, in JSON and in ZooKeeper's paths. Kafka allows only these
/// characters in them.
bool isPlainKafkaName(const std::string& name)
{
    const auto isAllowed = [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '.' || c == '_' ||
               c == '-';
    };
    return std::ranges::all_of(name, isAllowed);
}

class ZooKeeperRebuilder {
public:
    ZooKeeperRebuilder(const Case& kafkaCase, const RunContext& context)
        : case_(kafkaCase)
        , context_(context.withoutProgress())
    {
    }

    /// The partitions must come in order. Returns false if one before it is missing, or if not all its files are here.
    bool add(const PartitionKey& key, std::vector<PartitionDir> replicas)
    {
        RebuiltTopic& topic = topics_[key.topic];
        const auto isPartial = [this](const PartitionDir& each) {
            return lacksSegments(case_, logDirOf(each), each.dir);
        };
        if (key.partition != std::ssize(topic.replicasByPartition) || std::ranges::any_of(replicas, isPartial)) {
            return false;
        }

        // Among equal replicas the first is chosen. Taking turns spreads the preferred leaders over the brokers.
        std::rotate(replicas.begin(), replicas.begin() + partitionCount_++ % std::ssize(replicas), replicas.end());
        const ScannedReplica best = chooseBestOldReplica(replicas, /*clusterCreated=*/{}, context_);
        highestProducerId_ = std::max(highestProducerId_, best.highestProducerId);
        topic.highestEpoch = std::max(topic.highestEpoch, best.highestEpoch);

        std::vector<std::int32_t> nodes{nodeOf(best.files)};
        for (const PartitionDir& replica : replicas) {
            if (std::ranges::count(nodes, nodeOf(replica)) == 0) {
                nodes.push_back(nodeOf(replica));
            }
            addFactsOf(replica, topic);
        }
        topic.replicasByPartition.push_back(fmt::format("{}", fmt::join(nodes, ",")));
        return true;
    }

    /// Returns the command that writes the file.
    std::optional<std::string> finish(const std::string& clusterId) const
    {
        std::string topicLines;
        for (const auto& [name, topic] : topics_) {
            const std::string id = topic.ids.empty() ? "-" : *topic.ids.begin();
            if (topic.ids.size() > 1 || !isPlainKafkaName(name) || !isPlainKafkaName(id)) {
                return std::nullopt;
            }
            topicLines += fmt::format(" '{} {} {} {} {}'", name, id, topic.compacted ? "compact" : "delete",
                                      std::int64_t{topic.highestEpoch} + 1, fmt::join(topic.replicasByPartition, " "));
        }
        if (topics_.empty() || !isPlainKafkaName(clusterId)) {
            return std::nullopt;
        }

        // A server log with the controller epoch 1 beside old partitions would look like lost metadata again. If a
        // controller has run already, the znode exists, and the shell goes on with the next line.
        std::string lastLines = "'create /controller_epoch 1' " + shellWord(lineForProducerIds());

        // The cluster ID comes last, because no broker starts without it. Brokers before Kafka 2.4 store none.
        if (!clusterId.empty()) {
            lastLines += ' ' + shellWord(fmt::format(R"(set /cluster/id {{"version":"1","id":"{}"}})", clusterId));
        }
        return fmt::format(R"({{ printf '%s\n'{} | {}; printf '%s\n' {}; }} > {})", topicLines, kTopicsToZnodes,
                           lastLines, kZnodeFile);
    }

private:
    std::size_t logDirOf(const PartitionDir& replica) const { return case_.indexOf(replica.directory.get()); }
    std::int32_t nodeOf(const PartitionDir& replica) const { return *case_.brokerOf(logDirOf(replica)).nodeId; }

    static void addFactsOf(const PartitionDir& replica, RebuiltTopic& topic)
    {
        if (const std::string id = topicIdOf(replica); !id.empty()) {
            topic.ids.insert(id);
        }
        topic.compacted = topic.compacted || cleanupPolicyOf(replica, Settings{}).compacts;
        // A leader notes its epoch when it is elected, even if nothing is written in that epoch.
        if (replica.leaderEpochs && !replica.leaderEpochs->fault && !replica.leaderEpochs->entries.empty()) {
            topic.highestEpoch = std::max(topic.highestEpoch, replica.leaderEpochs->entries.back().epoch);
        }
    }

    /// Producers that are still running can have IDs that are in no batch, up to a block of 1,000 for each start of a
    /// broker. The margin covers those.
    std::string lineForProducerIds() const
    {
        constexpr std::int64_t kBlockSize = 1'000;
        constexpr std::int64_t kMargin = 100'000;
        constexpr std::int64_t kHighestCredibleId = std::int64_t{1} << 62; // keeps the sums below from overflowing
        const std::int64_t start = std::min(highestProducerId_, kHighestCredibleId) / kBlockSize * kBlockSize + kMargin;
        return fmt::format(
            R"(set /latest_producer_id_block {{"version":1,"broker":0,"block_start":"{}","block_end":"{}"}})", start,
            start + kBlockSize - 1);
    }

    const Case& case_;
    const RunContext context_;
    std::map<std::string, RebuiltTopic> topics_;
    std::ptrdiff_t partitionCount_ = 0;
    std::int64_t highestProducerId_ = 0;
};

/// The same error is logged by a broker that was pointed at the ZooKeeper of another cluster, which the file would
/// ruin. So the command first makes sure that both lists are empty.
Command commandToLoadZnodes()
{
    return Command(R"(zk=ZOOKEEPER_CONNECT; printf 'ls /brokers/%s\n' ids topics | zookeeper-shell.sh $zk | )"
                   R"(grep -cxF '[]' | grep -qx 2 && zookeeper-shell.sh $zk < %1)",
                   {word::value(kZnodeFile)});
}

/// Returns the number of a setting as the broker last printed it, or else as its settings file has it. Without either,
/// it returns 0. The name must be one that has a default (broker_settings.h).
std::int64_t numberInSettingsOf(const Case& kafkaCase, const Broker& broker, const std::string& name)
{
    const bool alone = kafkaCase.brokers().size() == 1;
    const LogStory* const story = kafkaCase.evidence().storyOf(broker.nodeId, alone);
    const SettingsFile* const file = kafkaCase.evidence().propertiesOf(broker.nodeId, alone);

    std::string_view value;
    if (story != nullptr && story->printed.contains(name)) {
        value = story->printed.at(name);
    } else if (file != nullptr) {
        value = file->properties.contains(name) ? file->properties.at(name).c_str() : defaultOfSetting(name);
    }
    std::int64_t number = 0;
    std::from_chars(value.data(), value.data() + value.size(), number);
    return number;
}

/// Kafka creates no topic with more replicas than there are brokers. The settings for an internal topic count only if
/// it exists, because single brokers often keep the default of 3 for one that they never use.
bool settingsNeedFurtherBrokers(const Case& kafkaCase, const ReplicasByKey& replicas)
{
    std::vector<std::string> names{"default.replication.factor", "min.insync.replicas"};
    for (const auto& [topic, name] : {std::pair(kOffsetsTopic, "offsets.topic.replication.factor"),
                                      std::pair(kTransactionTopic, "transaction.state.log.replication.factor")}) {
        const std::string_view wanted = topic;
        if (std::ranges::any_of(replicas, [wanted](const auto& entry) { return entry.first.topic == wanted; })) {
            names.emplace_back(name);
        }
    }

    return std::ranges::any_of(kafkaCase.brokers(), [&](const Broker& broker) {
        return std::ranges::any_of(names, [&](const std::string& name) {
            return numberInSettingsOf(kafkaCase, broker, name) > std::ssize(kafkaCase.brokers());
        });
    });
}

/// All partitions of a topic are created with the same number of replicas.
bool hasUnequalReplicaCounts(const ReplicasByKey& replicas)
{
    std::map<std::string, std::size_t> countByTopic;
    for (const auto& [key, dirs] : replicas) {
        countByTopic.try_emplace(key.topic, dirs.size());
        if (countByTopic.at(key.topic) != dirs.size()) {
            return true;
        }
    }
    return false;
}

/// A broker whose disk is empty has no files that could be asked for.
bool evidenceNamesFurtherBroker(const Case& kafkaCase)
{
    const CaseEvidence& evidence = kafkaCase.evidence();
    std::set<std::int32_t> named;
    for (const Host& host : evidence.hosts) {
        named.insert(host.nodeId);
    }
    for (const LogStory& story : evidence.stories) {
        if (story.nodeId && story.usesZooKeeper) {
            named.insert(*story.nodeId);
        }
    }
    for (const auto& [dir, partition] : evidence.partitions) {
        named.insert(partition.replicas.begin(), partition.replicas.end());
    }

    return std::ranges::any_of(named, [&](std::int32_t node) {
        const bool isGiven = std::ranges::count(kafkaCase.brokers(), std::optional(node), &Broker::nodeId) > 0;
        return !isGiven && emptyHostOfNode(evidence.hosts, node) == nullptr;
    });
}

ReplicasByKey replicasOfAllBrokers(const Case& kafkaCase)
{
    std::vector<std::size_t> logDirs;
    for (const Broker& broker : kafkaCase.brokers()) {
        std::ranges::copy(broker.logDirs, std::back_inserter(logDirs));
    }
    return replicasIn(kafkaCase, logDirs);
}

} // namespace

bool isStoppedZooKeeperCluster(const Case& kafkaCase)
{
    const std::vector<Broker>& brokers = kafkaCase.brokers();
    return kafkaCase.hasData() && std::ranges::all_of(brokers, [&](const Broker& broker) {
               const bool isOfCluster = broker.nodeId && !broker.kraft && broker.clusterId == brokers.front().clusterId;
               return isOfCluster && broker.inView && !broker.wasRunning() && !broker.successor;
           });
}

bool showsFurtherBrokers(const Case& kafkaCase)
{
    if (evidenceNamesFurtherBroker(kafkaCase)) {
        return true;
    }

    // An empty disk explains the missing replicas, and a broker too few.
    const auto hasEmptyDisk = [](const Host& host) { return !host.emptyDirs.empty(); };
    if (std::ranges::any_of(kafkaCase.evidence().hosts, hasEmptyDisk)) {
        return false;
    }
    const ReplicasByKey replicas = replicasOfAllBrokers(kafkaCase);
    return settingsNeedFurtherBrokers(kafkaCase, replicas) || hasUnequalReplicaCounts(replicas);
}

std::optional<ZooKeeperRebuild> zooKeeperRebuildOf(const Case& kafkaCase, const RunContext& context)
{
    if (!kafkaCase.unread().empty()) {
        return std::nullopt;
    }

    std::vector<std::int32_t> nodes;
    for (const Broker& broker : kafkaCase.brokers()) {
        nodes.push_back(*broker.nodeId);
    }

    ZooKeeperRebuilder rebuilder(kafkaCase, context);
    for (auto& [key, replicas] : replicasOfAllBrokers(kafkaCase)) {
        if (!rebuilder.add(key, std::move(replicas))) {
            return std::nullopt;
        }
    }
    std::optional<std::string> write = rebuilder.finish(kafkaCase.brokers().front().clusterId);
    if (!write) {
        return std::nullopt;
    }
    return ZooKeeperRebuild{.nodes = std::move(nodes), .write = std::move(*write), .load = commandToLoadZnodes()};
}

} // namespace core
