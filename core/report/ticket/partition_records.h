#pragma once
// The affected records of one partition, with the replicas on which page 1 draws them.

#include "core/diagnosis/offsets/affected_records.h"
#include "core/report/plan/damaged_records.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

struct ReplicaLane {
    TimelineRow row = {}; // its name and segments
    Account account = {};
    std::optional<std::size_t> logDir = {}; // nothing for a replica that was only compared
    std::vector<Offset> unindexed = {};     // the segments without an offset index
};

struct PartitionRecords : AffectedPartition {
    std::vector<ReplicaLane> lanes = {}; // empty if the partition is not drawn
    std::vector<Offset> zeroedAt = {};   // where the corrupt ranges begin that have a run of zeros

    /// Whether the entry is lost, or else has the worst state.
    bool isAmongWorst(const AffectedEntry& entry) const;
    OffsetSet worstOffsets() const;
};

/// For a replica that was compared, but whose files were not checked here.
ReplicaLane laneOfComparedRow(const TimelineRow& row);

/// The part of the entry that concerns this replica.
OffsetSet offsetsOnLane(const AffectedEntry& entry, const ReplicaLane& lane);

/// Without the places whose end is unknown.
OffsetSet offsetsWithHarm(const TimelineRow& row, Harm harm);

/// Page 1 names no more ranges of one state for each partition.
inline constexpr std::size_t kMostListedRanges = 4;
/// Page 1 draws no more partitions.
inline constexpr std::size_t kMostPicturesOfRows = 4;
/// Beyond this number of partitions, its sentences name only the worst and add up the rest.
inline constexpr std::size_t kMostDrawnPartitions = 3;
/// Puts the worst partition first, and drops the lanes of those that are not drawn. Returns how many are drawn.
std::size_t chooseDrawnPartitions(std::vector<PartitionRecords>& partitions);

} // namespace core
