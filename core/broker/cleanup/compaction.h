#pragma once
// The log cleaner (lifecycle 4 and 5): whether it picks a log, how far it may clean, and what one pass removes.
// Like the broker's, the key map has a size limit, and a pass ends where it is full.

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/format/producer_snapshot.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

struct CleanerSettings {
    bool enabled = true;
    double minDirtyRatio = 0.5;
    std::int64_t minLagMs = 0;
    std::optional<std::int64_t> maxLagMs = {};
    std::int64_t deleteRetentionMs = 86'400'000;
    std::size_t mapKeys = 0; // what fits log.cleaner.dedupe.buffer.size, at most its default
};
CleanerSettings cleanerSettingsOf(const Settings& settings);

enum class UncleanableReason : std::uint8_t { ActiveSegment, OpenTransaction, MinLag };

struct CleanableRange {
    Offset firstDirty = {};       // the cleaner checkpoint, or the log start offset if that is missing or invalid
    Offset firstUncleanable = {}; // the base offset of a segment
    UncleanableReason reason = UncleanableReason::ActiveSegment;
    std::uint64_t cleanBytes = 0;
    std::uint64_t dirtyBytes = 0;                  // cleanable ones only
    std::optional<Offset> dueFrom = {};            // the roll that took the dirty ratio over its minimum
    std::optional<TimestampMs> tooYoungUntil = {}; // MinLag
    double dirtyRatio() const;
};
/// Reads only file sizes and index tails. `firstOpen`: where the oldest open transaction starts.
CleanableRange cleanableRange(const PartitionDir& partition, const CleanerSettings& settings,
                              std::optional<Offset> logEnd, std::optional<Offset> firstOpen, TimestampMs now);

enum class CleanerState : std::uint8_t {
    Due,      // by the dirty ratio
    DueByLag, // by max.compaction.lag.ms
    NotCompacted,
    Disabled,
    Corrupt, // no pass is predicted
    NothingCleanable,
    BelowRatio,
};

struct SegmentCleaning {
    Offset segment = {};
    bool dirty = false;              // it has offsets at or above the first dirty one
    std::optional<Offset> into = {}; // the segment that replaces it; nothing if the pass leaves it alone
    std::uint64_t bytes = 0;
    std::uint64_t bytesAfter = 0; // can be more: a delete horizon lengthens timestamp deltas
    std::uint64_t records = 0;    // without transaction markers
    std::uint64_t tombstones = 0;
    // What the pass removes:
    std::uint64_t superseded = 0;
    std::uint64_t expiredTombstones = 0;
    std::uint64_t aborted = 0;
    std::uint64_t keyless = 0;
    std::uint64_t markers = 0;
    std::uint64_t removedRecords() const { return superseded + expiredTombstones + aborted + keyless; }
};

struct Tombstone {
    Offset offset = {};
    std::string key = {}; // raw, the first kListedKeyBytes
    TimestampMs timestamp = {};
    std::optional<TimestampMs> deleteHorizon = {}; // as stored, or as this pass sets it
    bool horizonIsNew = false;
    bool removed = false;
};

struct SupersededKey {
    std::string key = {};      // raw, the first kListedKeyBytes
    std::uint64_t records = 0; // that the pass removes
    Offset latest = {};        // of the record that supersedes them
};

inline constexpr std::size_t kListedKeyBytes = 256;
inline constexpr std::size_t kListedTombstones = 10'000;
inline constexpr std::size_t kListedKeys = 20;

struct CompactionForecast {
    TimestampMs now = {};
    CleanupPolicy policy = {};
    CleanerSettings settings = {};
    CleanableRange range = {};
    CleanerState state = CleanerState::NothingCleanable;
    std::optional<ProducerEntry> oldestOpen = {}; // the producer of the oldest open transaction
    std::optional<Offset> firstCorrupt = {};      // a segment; the counts leave its corrupt batches out

    // The pass is also predicted while the cleaner is idle, provided that there are cleanable bytes.
    std::optional<Offset> passEnd = {}; // the next cleaner checkpoint
    bool mapFull = false;
    bool bytesEstimated = false;                // batches are recompressed, so the broker's sizes can differ slightly
    std::vector<SegmentCleaning> segments = {}; // all of the log
    SegmentCleaning total = {};
    std::vector<Tombstone> tombstones = {};  // the first kListedTombstones
    std::vector<SupersededKey> topKeys = {}; // most records first

    bool isDue() const { return state == CleanerState::Due || state == CleanerState::DueByLag; }
};

struct CompactionOptions {
    TimestampMs now = {};
    /// The broker's active producers; nothing to derive them from the log.
    std::optional<std::vector<ProducerEntry>> producers = {};
    /// Receives each batch that the pass writes, with the transaction index entry of an ABORT marker.
    std::function<void(Offset into, Bytes batch, const std::optional<TxnEntry>& aborted)> output = {};
};

/// Decodes the whole log. Errors: Io, Cancelled, Unsupported beyond a limit.
Result<CompactionForecast> compactionForecast(const PartitionDir& partition, const Settings& settings,
                                              const CompactionOptions& options, const RunContext& context);

/// Why the cleaner picks the log, or why it is idle.
Text cleanerStateText(const CompactionForecast& forecast);
/// Why cleaning stops at the first uncleanable offset.
Text uncleanableText(const CompactionForecast& forecast);
/// What the pass removes; empty without a pass.
Text cleanerPassText(const CompactionForecast& forecast);

} // namespace core
