#pragma once
// What log recovery found in the batches of a segment. Most Kafka versions read them alike, so their startup
// predictions share one pass.

#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/format/batch.h"
#include "core/start/leader_epochs.h"
#include "core/start/producer_state.h"
#include "core/start/rebuild.h"

namespace core {

struct RecoveredBatches {
    RebuiltIndexes indexes = {};
    std::vector<std::byte> txnEntries = {};
    Frame::State lastFrame = Frame::State::Whole; // of the bytes at which recovery ended
    Offset end = {};
    std::vector<EpochEntry> epochs = {};     // each higher than all before it
    std::optional<Offset> producersEnd = {}; // the offset up to which the producer state has seen batches
    bool hasMarkers = false;                 // Kafka versions differ in how they apply transaction markers

    /// Call this for each batch of magic 2 that recovery accepts.
    void note(const BatchHeader& header)
    {
        if (header.partitionLeaderEpoch > (epochs.empty() ? -1 : epochs.back().epoch)) {
            epochs.push_back({header.partitionLeaderEpoch, header.baseOffset});
        }
        hasMarkers = hasMarkers || header.isControl();
        producersEnd = header.nextOffset();
    }
};

/// Thread-safe.
class RecoveryCache {
public:
    /// Valid only for a recovery that starts with the producer state `before`.
    struct Entry {
        RecoveredBatches batches = {};
        ProducerState::Saved before = {};
        ProducerState::Saved after = {};
    };

    std::shared_ptr<const Entry> find(const std::string& key)
    {
        const std::scoped_lock lock(mutex_);
        const auto found = entries_.find(key);
        return found == entries_.end() ? nullptr : found->second;
    }

    /// Does nothing if the cache would take too much memory.
    void keep(const std::string& key, Entry entry)
    {
        constexpr std::size_t kMostBytes = std::size_t{64} << 20;
        const RecoveredBatches& batches = entry.batches;
        const std::size_t bytes = sizeof(Entry) + key.size() + batches.indexes.offsetIndex.size() +
                                  batches.indexes.timeIndex.size() + batches.txnEntries.size() +
                                  batches.epochs.size() * sizeof(EpochEntry) +
                                  entry.after.producers.size() * 4 * sizeof(ProducerState::Producer);
        const std::scoped_lock lock(mutex_);
        if (bytes_ + bytes <= kMostBytes) {
            bytes_ += bytes;
            entries_[key] = std::make_shared<const Entry>(std::move(entry));
        }
    }

private:
    std::mutex mutex_;
    std::unordered_map<std::string, std::shared_ptr<const Entry>> entries_;
    std::size_t bytes_ = 0;
};

} // namespace core
