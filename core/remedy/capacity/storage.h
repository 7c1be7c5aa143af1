#pragma once
// Disk use, rolls and retention of every partition, from file sizes, index tails and a few batch headers.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/broker/cleanup/retention.h"
#include "core/broker/cleanup/segment_roll.h"
#include "core/case/case.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

struct StorageDir {
    std::shared_ptr<const Directory> directory = {};
    std::string path = {};
    std::shared_ptr<const RootState> root = {};
    Broker broker = {};
    std::optional<std::int64_t> freeBytes = {}; // of the file system; nothing in an archive
    std::optional<std::int64_t> capacityBytes = {};
    std::uint64_t device = 0; // equal for log dirs on one file system
};

/// The disk use of one partition directory, or the sum of several.
struct StorageUse {
    std::int64_t partitions = 0;
    std::vector<std::int64_t> segmentSizes = {}; // ascending
    std::int64_t logBytes = 0;
    std::int64_t diskBytes = 0; // allocated to all files
    std::int64_t expiredBytes = 0;
    std::int64_t expiringBytes = 0;                     // within a day, including the expired ones
    std::optional<std::int64_t> growthPerSecond = {};   // in bytes, less what was deleted; see addGrowth()
    std::optional<std::int64_t> appendedPerSecond = {}; // in bytes

    /// The segment size at this percentile, by nearest rank; nothing without segments.
    std::optional<std::int64_t> segmentSize(std::size_t percentile) const;
};

struct PartitionStorage {
    struct SegmentSize {
        Offset base = {};
        std::int64_t bytes = 0;
    };

    std::size_t logDir = 0;
    std::string dir = {};
    std::optional<PartitionDirName> name = {};
    std::string topicId = {};
    StorageUse use = {};
    std::vector<SegmentSize> segments = {}; // the last one is active
    ActiveSegmentEnd end = {};
    TimestampMs now = {};
    std::int64_t segmentLimitBytes = 0;
    std::optional<TimestampMs> nextRoll = {}; // an estimate, unless the reason is time
    RollReason nextRollReason = RollReason::Unknown;

    std::string topic() const { return name ? name->topic : dir; }
    PartitionDirState state() const { return name ? name->state : PartitionDirState::Live; }
};

struct Storage {
    Settings given = {};
    std::vector<StorageDir> logDirs = {};
    std::vector<PartitionStorage> partitions = {}; // sorted by topic and partition number
    std::vector<Error> errors = {};                // what could not be read

    Settings settingsOf(const PartitionStorage& partition) const;
    Result<PartitionDir> open(const PartitionStorage& partition) const;
    std::map<std::string, StorageUse> byTopic() const;
    std::vector<StorageUse> byLogDir() const;
    /// Says that Kafka's defaults are assumed, and for what.
    Text settingsNote() const;
};

Result<Storage> surveyStorage(const Case& subject, const RunContext& context);

/// Describes the topic that takes the most disk space. Empty if no topic has records.
Text largestTopicText(const Storage& storage);

/// Fills in the rates of each partition by comparing it with an earlier survey of the same log dirs.
void addGrowth(Storage& storage, const Storage& earlier, std::int64_t elapsedMs);

} // namespace core
