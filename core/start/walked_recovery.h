#pragma once
// Log recovery of a segment, derived from a walk that has verified its batches already, so that a check and its
// startup prediction read the log once.

#include <map>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/segment/walk.h"
#include "core/start/recovery_cache.h"
#include "core/start/segment_rebuild.h"

namespace core {

/// All of recovery that does not depend on the producer state before the segment.
struct WalkedRecovery {
    RecoveredBatches batches = {}; // without txnEntries
    /// Positions of the batches that, replayed alone, leave the same producer state as all: the markers, and the first
    /// and last batch of each producer between them.
    std::vector<std::uint64_t> producerBatches = {};
};

/// A key of the file and of those settings that affect its recovery.
std::string recoveryKey(const DirEntry& log, const Settings& settings);

/// The recoveries of the walked segments of one partition. Not thread-safe.
class WalkedRecoveries {
public:
    /// Null if the file was not walked, has changed since, or is to be indexed by other settings.
    const WalkedRecovery* find(const DirEntry& log, const Settings& settings) const;
    /// Does nothing once they take too much memory.
    void keep(const DirEntry& log, const Settings& settings, WalkedRecovery recovery);
    bool isFull() const;

private:
    std::map<std::string, WalkedRecovery> byKey_;
    std::size_t bytes_ = 0;
};

/// Follows the walk of one segment.
class RecoveryFollower {
public:
    RecoveryFollower(FileContent log, Offset base, const Settings& settings);
    RecoveryFollower(const RecoveryFollower&) = delete; // the rebuild borrows the log
    RecoveryFollower& operator=(const RecoveryFollower&) = delete;

    void take(std::span<const WalkedBatch> batches);
    /// Nothing if recovery has to read the segment itself.
    std::optional<WalkedRecovery> finish();

private:
    struct Producer {
        std::uint64_t last = 0; // position of its latest batch
        std::int16_t kind = -1; // the attributes of that batch that concern transactions
    };
    void takeProducer(const BatchHeader& header);

    FileContent log_;
    SegmentRebuild rebuild_;
    bool producerStates_; // this Kafka version has them
    bool following_ = true;
    WalkedRecovery found_;
    std::unordered_map<std::int64_t, Producer> producers_;
    // The producer of the previous batch, which saves a lookup for most batches.
    std::int64_t latestId_ = -1;
    Producer* latest_ = nullptr;
};

} // namespace core
