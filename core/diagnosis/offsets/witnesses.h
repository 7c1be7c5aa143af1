#pragma once
// What a replica's other files show about offsets that its segments do not have. Checkpoints, indexes and producer
// snapshots outlive a lost or shortened .log file, and so they witness how far the log had reached.

#include "core/diagnosis/offsets/gap_causes.h"

namespace core {

/// No log loses this many offsets at once. A witness that claims more is itself corrupt. The functions below do not
/// apply this limit; their callers must.
inline constexpr std::int64_t kMostMissingOffsets = std::int64_t{1} << 40;

/// The entries of leader-epoch-checkpoint. Empty if the file is missing, or if no broker can have written them.
std::vector<EpochEntry> checkpointedEpochs(const PartitionDir& partition);

/// Whether leader-epoch-checkpoint has any bytes. A broker writes its header even if it has no entries.
bool hasEpochFileWithContent(const PartitionDir& partition);

/// The recovery point, the high watermark, and the producer snapshots above the last base offset.
std::vector<Witness> endWitnessesOf(const PartitionDir& partition);
/// The highest offset that one of those, or the name of an offset index, shows the log to have reached.
Offset checkpointedEnd(const PartitionDir& partition);
/// The base offset of the next segment. Only for the active one is it checkpointedEnd(), which goes through all files.
Offset expectedEndOf(const PartitionDir& partition, const Segment& segment);

/// The offset that the last entry of a time index names. Nothing if the file is unreadable or has no entries.
std::optional<Offset> lastTimeIndexOffset(const PartitionDir& partition, const std::string& file, Offset base);
/// The same for an offset index.
std::optional<Offset> lastOffsetIndexOffset(const PartitionDir& partition, const std::string& file, Offset base);
/// The offset after the last one that the indexes of the segment name, or its base offset if they name none.
Offset indexedEnd(const PartitionDir& partition, const Segment& segment);
/// How far the log had reached, if both indexes of the active segment go on after its batches, which end at `end`. This
/// is the fallback for a replica without a recovery point, so there is no result if it has one. Nor is there one after
/// a crash, which can lose unflushed records and keep their index entries. Log recovery repairs that.
std::optional<Offset> endOfCutLog(const PartitionDir& partition, Offset end);

/// The orphans, which are the indexes and producer snapshots that have no .log file, in the order of their names.
std::vector<Witness> orphansOf(const PartitionDir& partition);

} // namespace core
