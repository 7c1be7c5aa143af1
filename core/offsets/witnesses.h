#pragma once
// What a replica's files show about offsets that its segments do not have: where the log began, how far it reached,
// and what speaks against compaction as the cause of a gap.

#include "core/offsets/circumstances.h"

namespace core {

/// No log loses this many offsets at once. A witness that claims more is itself corrupt.
inline constexpr std::int64_t kMostMissingOffsets = std::int64_t{1} << 40;

/// Empty if the file is missing or cannot be a history.
std::vector<EpochEntry> checkpointedEpochs(const PartitionDir& partition);

/// A broker writes the header of that file even if it has no entries.
bool hasEpochFileWithContent(const PartitionDir& partition);

/// The recovery point, the high watermark, and the producer snapshots above the last base offset.
std::vector<Witness> endWitnessesOf(const PartitionDir& partition);
/// The highest offset that one of those, or the name of another file, shows the log to have reached.
Offset checkpointedEnd(const PartitionDir& partition);

/// After the last offset that the indexes of the segment name.
Offset indexedEnd(const PartitionDir& partition, const Segment& segment);
/// How far the log had reached, if both indexes of the active segment go on after its batches, which end at `end`.
/// Nothing if a recovery point tells, or after a crash: log recovery then cuts indexes and unflushed records alike.
std::optional<Offset> endOfCutLog(const PartitionDir& partition, Offset end);

/// The indexes and snapshots that have no .log file, by base offset.
std::vector<Witness> orphansOf(const PartitionDir& partition);

/// The offsets before the first segment.
struct Beginning {
    Offset logStart = {};
    std::vector<AccountRange> ranges = {}; // from there to the first segment: in tiered storage, or missing
    /// Where the leader epochs begin, if that is earlier and tiered storage is not the reason. They can lag behind
    /// retention, so a log that was not closed needs a second witness.
    std::optional<Offset> claimedStart = {};
};
Beginning beginningOf(const PartitionDir& partition, const Circumstances& known);
/// Neither time nor size lets retention delete the first segment. So it has deleted none of these offsets elsewhere.
bool keepsFirstSegment(const PartitionDir& partition, const Settings& settings, TimestampMs now);

/// The part of a gap in a compacted log that indexes show to be lost. `segment` is closed, and has no batch from
/// `from` on.
std::optional<AccountRange> indexedLoss(const PartitionDir& partition, const Segment& segment, Offset from);
/// Whether anything at all speaks against the cleaner for this gap between the segments `before` and `after`. Only
/// another replica can confirm such a doubt.
bool isGapDoubtful(const PartitionDir& partition, OffsetSpan gap, Offset before, Offset after, Offset cleanedTo);
/// The cleaner starts at the beginning of the log, and keeps no record without a key or with a later duplicate. Such a
/// record shows that it has never come further. Reads a sample of the first records.
std::optional<Witness> uncleanedRecord(const PartitionDir& partition, const RunContext& context);

} // namespace core
