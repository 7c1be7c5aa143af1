#pragma once
// The part of a segment's summary (storage/segment/segment_summaries.h) that simulated startups and index rebuilds
// share.
//
// Log recovery does two things with each batch: it indexes it, and it applies it to the producer state. The indexes
// depend only on the segment, so they are kept. The producer state also depends on the segments before, so it is
// replayed from the segment's outline. Without an outline, the result holds only for the same earlier state.

#include <functional>
#include <string>
#include <vector>

#include "core/broker/startup/leader_epochs.h"
#include "core/broker/startup/producer_state.h"
#include "core/broker/startup/segment_rebuild.h"
#include "core/storage/segment/outline_builder.h"

namespace core {

struct RecoveredBatches {
    RebuiltIndexes indexes = {};
    std::vector<std::byte> txnEntries = {};
    Frame::State lastFrame = Frame::State::Whole; // of the bytes at which recovery ended
    Offset end = {};
    std::vector<EpochEntry> epochs = {};     // each higher than all before it
    std::optional<Offset> producersEnd = {}; // the offset up to which the producer state has seen batches
    bool hasMarkers = false;                 // Kafka versions differ in how they apply transaction markers
    bool hasProducers = false;

    /// Call this for each batch of magic 2 that recovery accepts.
    void note(const BatchHeader& header)
    {
        if (header.partitionLeaderEpoch > (epochs.empty() ? -1 : epochs.back().epoch)) {
            epochs.push_back({header.partitionLeaderEpoch, header.baseOffset});
        }
        hasMarkers = hasMarkers || header.isControl();
        hasProducers = hasProducers || header.producerId >= 0;
        producersEnd = header.nextOffset();
    }
    /// Call this once `rebuild` has stopped.
    void finish(SegmentRebuild& rebuild, const FileContent& log)
    {
        lastFrame = frameAt(log.bytes(), rebuild.pos()).state;
        end = rebuild.end();
        indexes = rebuild.finish(rebuild.stop());
    }
};

/// What the recovery of a segment has made of one producer state.
struct RecoveredProducers {
    ProducerState::Saved before = {};
    ProducerState::Saved after = {};
    std::string markerRules = {};
    std::vector<std::byte> txnEntries = {};
};

/// Finds and keeps the recovery of one segment. The references must outlive it.
class RecoverySummary {
public:
    /// Gives the segment's present index with this suffix, or nothing. A rebuilt index takes megabytes and mostly
    /// equals that file, so only the difference is kept.
    using OpenIndex = std::function<FileContent(const char* suffix)>;

    /// What is unlikely to be needed is kept only if it is small.
    enum class Need : std::uint8_t { Likely, Unlikely };

    RecoverySummary(FileContent log, Offset base, const Settings& settings, const RunContext& run, OpenIndex openIndex);
    RecoverySummary(FileContent log, const PartitionDir& partition, const Segment& segment, const Settings& settings,
                    const RunContext& run);

    const FileContent& log() const { return log_; }
    bool isWanted() const;

    /// The result has no `txnEntries`.
    std::optional<RecoveredBatches> find() const;
    /// Also applies the batches to `producers`. Those are unchanged if there is no result.
    std::optional<RecoveredBatches> find(ProducerState& producers) const;

    /// For a caller that reads the batches itself, and so has left no outline. Call it for each accepted batch.
    void outline(const BatchHeader& header);
    void keep(const RecoveredBatches& batches, Need need, std::optional<RecoveredProducers> producers = {});

private:
    FileContent log_;
    const RunContext& run_;
    OpenIndex openIndex_;
    std::uint64_t inputs_;
    std::optional<OutlineBuilder> builder_;
};

/// Derives the recovery of a segment from a walk, which has verified its batches already.
class RecoveryFollower {
public:
    RecoveryFollower(FileContent log, const PartitionDir& partition, const Segment& segment, const Settings& settings,
                     const RunContext& run);

    void take(std::span<const WalkedBatch> batches);
    /// Keeps the summary, unless the walk has left the way that recovery takes.
    void finish(RecoverySummary::Need need);

private:
    RecoverySummary summary_;
    SegmentRebuild rebuild_;
    bool producerStates_; // this Kafka version has them
    bool following_ = true;
    RecoveredBatches found_;
};

} // namespace core
