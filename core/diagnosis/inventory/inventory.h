#pragma once
// The inventory says what is on the disks of a case: how large each replica is, how old its first batch is, how it is
// compressed, and how long its topic keeps it. `info` and the window's Overview both show it. It needs only names,
// sizes, settings and the ends of the logs, so its cost does not grow with the data.
//
// topic_totals.h adds the replicas up by topic, and disk_use.h by disk.

#include <bitset>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/case/case.h"

namespace core {

/// Where the retention of a topic is set.
enum class SetOn : std::uint8_t {
    Topic,
    Broker,
    Given,  // the user stated it
    Assumed // the topic's own settings or the broker's defaults are unknown
};

struct Retention {
    bool compacts = false;
    bool deletes = true;
    std::int64_t ms = -1;                      // negative: no limit
    std::int64_t bytes = -1;                   // for each partition; negative: no limit
    SetOn setOn = SetOn::Assumed;              // of the cleanup policy, if that does not delete
    std::optional<std::int64_t> brokerMs = {}; // the broker's default, if it is known
};

class CodecSet {
public:
    void add(CodecId codec) { codecs_.set(static_cast<std::size_t>(codec)); }
    void add(const CodecSet& other) { codecs_ |= other.codecs_; }
    bool has(CodecId codec) const { return codecs_.test(static_cast<std::size_t>(codec)); }
    std::size_t size() const { return codecs_.count(); }
    std::vector<CodecId> list() const;
    /// Those that `other` does not have.
    CodecSet without(const CodecSet& other) const;

private:
    std::bitset<static_cast<std::size_t>(CodecId::Unknown) + 1> codecs_;
};

/// Figures of one replica, or the sum of several.
struct LogFigures {
    std::uint64_t bytes = 0; // of the .log files, which is what Kafka reports as the size of a log
    std::size_t segments = 0;
    std::size_t unreadable = 0;             // replicas that could not be listed, and so add nothing
    std::optional<TimestampMs> oldest = {}; // of the first batch
    std::optional<std::int64_t> ageMs = {}; // of that batch, by its broker's clock
    std::optional<double> bytesPerDay = {}; // the size divided by the time that the log spans
    CodecSet codecs = {};                   // of the last data batch
    CodecSet firstCodecs = {};              // of the first one

    void add(const LogFigures& other);
};

struct ReplicaInventory {
    std::string place = {}; // the partition dir as it is named in its input: "kafka-1/orders-0"
    std::string topic = {}; // the name of the directory, if that is not TOPIC-PARTITION
    std::int32_t partition = -1;
    std::size_t logDir = 0;
    PartitionDirState state = PartitionDirState::Live;
    LogFigures figures = {};
    std::shared_ptr<const Retention> retention = {}; // null if it is unknown, or none applies
};

/// The file system that a log dir has on its broker.
struct FileSystem {
    std::string id = {}; // equal for the log dirs of one broker that share it
    std::uint64_t capacityBytes = 0;
    std::uint64_t usedBytes = 0;
    std::uint64_t freeBytes = 0; // the blocks that are reserved for root are neither used nor free
    /// Of the case's server logs that lie on it. The collector does not record where the logs were.
    std::optional<std::uint64_t> serverLogBytes = {};
};

struct LogDirInventory {
    std::optional<std::int32_t> nodeId = {};
    std::optional<bool> running = {};          // nothing: it has crashed, or this is a copy
    std::optional<FileSystem> fileSystem = {}; // nothing for a copy, unless the collector has recorded it
};

enum class InventoryDepth : std::uint8_t {
    Names, // nothing was read: the window lists the topics before there is a case
    Sizes, // directory listings and settings
    Ends   // also ages and codecs
};

struct Inventory {
    InventoryDepth depth = InventoryDepth::Names;
    std::vector<LogDirInventory> logDirs = {};   // as in Case::logDirs()
    std::vector<ReplicaInventory> replicas = {}; // those of a topic are neighbours, in the order of their partitions
    std::vector<Error> errors = {};              // what could not be listed
};

/// Lists the partitions in view, on all threads of `context`. It only fails if it is stopped.
Result<Inventory> takeInventory(const Case& subject, InventoryDepth depth, const RunContext& context);

/// One that Kafka creates for itself.
bool isKafkasOwnTopic(std::string_view topic);

} // namespace core
