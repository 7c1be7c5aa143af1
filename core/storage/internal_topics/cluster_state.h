#pragma once
// The state of the cluster as the metadata log of a KRaft node tells it: __cluster_metadata-0 of a log dir, its newest
// whole snapshot and the log behind it (internal topics 6). What cannot be read is passed over and told. The end of the
// log may not be committed yet; it is taken in all the same. Values of settings may be secrets: nothing here is for
// showing as it is.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"
#include "core/base/kafka_names.h"
#include "core/base/result.h"
#include "core/base/run_context.h"
#include "core/base/text.h"
#include "core/io/directory.h"
#include "core/storage/segment/partition.h"

namespace core {

struct TopicHistory;

/// Ids of directories with a meaning of their own (internal topics 1).
inline constexpr std::string_view kMigratingDirectory = "AAAAAAAAAAAAAAAAAAAAAA";
inline constexpr std::string_view kUnassignedDirectory = "AAAAAAAAAAAAAAAAAAAAAQ";
inline constexpr std::string_view kLostDirectory = "AAAAAAAAAAAAAAAAAAAAAg";

struct ClusterPartition {
    std::vector<std::int32_t> replicas; // node ids
    std::vector<std::int32_t> isr;
    std::vector<std::string> directories; // ids of log dirs, one a replica; empty where none were recorded (before 3.7)
    std::int32_t leader = -1;             // -1: none
    std::int32_t leaderEpoch = -1;
    std::int32_t partitionEpoch = -1;
    std::vector<std::int32_t> elr = {};          // eligible leader replicas
    std::vector<std::int32_t> lastKnownElr = {}; // despite its name, the last leader of a leaderless partition
    std::vector<std::int32_t> adding = {};       // replicas that a reassignment is adding
    std::vector<std::int32_t> removing = {};
    bool hasReplica(std::int32_t node) const;
    /// The directory that the node keeps its replica in; empty when it has none, or none was recorded.
    std::string directoryOf(std::int32_t node) const;
    friend bool operator==(const ClusterPartition&, const ClusterPartition&) = default;
};

struct ClusterTopic {
    std::string name;
    std::string id; // 22 characters, as in partition.metadata
    std::map<std::int32_t, ClusterPartition> partitions = {};
    friend bool operator==(const ClusterTopic&, const ClusterTopic&) = default;
};

/// A replica that a node should have.
struct AssignedPartition {
    std::string topic;
    std::string topicId;
    std::int32_t partition = 0;
    std::string directory; // id of its log dir; empty: not recorded
    friend bool operator==(const AssignedPartition&, const AssignedPartition&) = default;
};

struct NodeRegistration {
    int newestLevel = 0; // of metadata.version that the node supports; 0: not stated
    bool fenced = false;
    std::int64_t epoch = -1;                    // of a broker; a clean shutdown file counts only if it names this one
    std::vector<std::string> cordonedDirs = {}; // IDs of log dirs that accept no new replicas
    bool leaving = false;                       // in controlled shutdown
    TimestampMs since = {};                     // at the latest, it has been up or down from then on
    TimestampMs upAt = {};                      // when it was last unfenced
    std::map<std::string, std::string> addresses = {}; // as advertised, by listener
    std::vector<std::string> logDirs = {};             // IDs of those that were online; empty before Kafka 3.7
    bool isDown() const { return fenced || leaving; }
};

struct TopicCreation {
    std::string id = {};
    Offset offset = {};
    std::optional<std::int32_t> leader = {}; // of the quorum; nothing if the record is in a snapshot
};

/// Two TopicRecords with the same name and no deletion between them.
struct DuplicateTopic {
    std::string name;
    std::string file;
    TopicCreation first;
    TopicCreation second;
};

/// An intact record whose type is in no Kafka version that Seglens knows.
struct UnknownRecord {
    int type = 0;
    std::string file = {};
    /// Confluent Server numbers its own record types from here on.
    bool isOfVendor() const { return type >= 10'000; }
};

/// What decides whether a KRaft node starts and joins its quorum.
struct QuorumFacts {
    std::optional<TimestampMs> created = {};         // the time of offset 0, if the log still has it
    std::map<std::int32_t, std::string> voters = {}; // node id to directory id, which is empty in a static quorum
    std::map<std::int32_t, NodeRegistration> brokers = {};
    std::map<std::int32_t, NodeRegistration> controllers = {};
    std::set<std::string> deletedTopicIds = {};             // since the snapshot
    std::map<std::string, std::int16_t> highestLevels = {}; // of each feature, in the snapshot or since
    std::optional<DuplicateTopic> duplicateTopic = {};      // the first one
    std::optional<Offset> gap = {};                         // the first offset after the snapshot that the log skips
    std::optional<int> bootstrapLevel = {};  // 0: bootstrap.checkpoint is corrupt or lacks metadata.version
    std::string corruptSnapshot = {};        // the name of the newest snapshot, if it is corrupt
    std::optional<std::int32_t> leader = {}; // by the last election since the snapshot
    bool corruptQuorumState = false;
    std::string topicId = {};                        // in partition.metadata
    std::optional<UnknownRecord> unknownRecord = {}; // the one with the lowest type
    std::optional<Offset> corruptAt = {};            // log recovery truncates the log here
};

struct ClusterState {
    using Configs = std::map<std::string, std::string>;

    /// Something that was passed over.
    struct Skipped {
        std::string file; // in the metadata log's dir
        FilePos pos = {};
        Text why = {};
    };

    /// With a running broker: when the last record that was read had been written.
    std::optional<TimestampMs> liveAsOf = {};
    /// A running broker is about to delete this replica, or created it after the metadata was read.
    bool isReplicaChanging(const std::string& topicId, TimestampMs created) const
    {
        return liveAsOf && (created >= *liveAsOf || quorum.deletedTopicIds.contains(topicId));
    }

    /// The topic was deleted, and no other has taken its name. Otherwise a directory with the old ID may stand where
    /// the new topic's records should be.
    bool isDeletedForGood(const std::string& topicId, const std::string& name) const
    {
        return quorum.deletedTopicIds.contains(topicId) && !topicIdByName.contains(name);
    }

    Offset asOf = {};                                // every record below it is in
    std::string snapshot = {};                       // the file that it starts from; empty: the log alone
    std::map<std::string, ClusterTopic> topics = {}; // by id
    std::map<std::string, std::string> topicIdByName = {};
    std::map<std::string, Configs> topicConfigs = {};  // by topic name
    std::map<std::string, Configs> brokerConfigs = {}; // by node id; "" is the default of all brokers
    std::map<std::string, std::int16_t> features = {}; // metadata.version and others
    std::vector<Skipped> skipped = {};                 // the first kMostSkipped
    std::uint64_t skippedCount = 0;
    std::uint64_t unknownCount = 0; // of those, the intact records of an unknown type or version
    QuorumFacts quorum = {};
    std::int32_t lastEpoch = -1;              // the quorum's, of the last batch that was read
    std::optional<TimestampMs> lastTime = {}; // of that batch
    std::int64_t nextProducerId = 0;          // the first that the controller has not given to a broker
    std::shared_ptr<const TopicHistory> history = {}; // it reaches back before `snapshot`; see metadata_history.cpp

    static constexpr std::size_t kMostSkipped = 100;

    /// No record was skipped or is missing.
    bool isWhole() const { return skippedCount == 0 && !quorum.gap; }
    /// Records that Seglens would understand are corrupt or missing. What the state has can be used, but that it lacks
    /// a topic or a replica proves nothing.
    bool lacksRecords() const { return skippedCount > unknownCount; }
    const ClusterTopic* topicOfId(const std::string& id) const;
    const ClusterTopic* topicNamed(const std::string& name) const;
    std::set<std::string> topicIds() const;
    /// Nothing when there is no such partition.
    const ClusterPartition* partitionOf(const std::string& topicId, std::int32_t partition) const;
    /// The replicas of a node, by topic name and partition; of one of its log dirs alone when `directory` is given.
    std::vector<AssignedPartition> assignedTo(std::int32_t node, const std::string& directory = {}) const;
};

/// Reads the metadata log of a log dir. Nothing when it has none. `asOf`: only records below that offset count. Error:
/// Io when a file cannot be read, Cancelled; damage in a file is told in `skipped`.
Result<std::optional<ClusterState>> readClusterState(const Directory& logDir, const RunContext& context,
                                                     std::optional<Offset> asOf = {});

/// Whether the cluster metadata assigns the partition to a single broker. False if that is unknown, as with a null.
bool hasSingleReplica(const ClusterState* cluster, const PartitionDir* partition);

} // namespace core
