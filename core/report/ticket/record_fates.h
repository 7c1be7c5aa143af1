#pragma once
// Sorts the affected records of one partition by what has become of them. The picture and the table of page 1 both show
// this one result. Its ranges come from the accounts (core/offsets/account.h), and its figures from the loss that all
// answers share (core/health/model/loss.h).

#include "core/health/model/loss.h"
#include "core/report/plan/damaged_records.h"
#include "core/report/ticket/report_timeline.h"

namespace core {

/// Worst first. An offset has only the first fate that applies to it.
enum class RecordFate : std::uint8_t {
    Gone,        // no replica has them, and their bytes cannot be read
    Corrupt,     // no replica has them, and it was not examined whether their bytes can be read
    Unverified,  // their bytes can be read, but no checksum covers them
    Unproven,    // the files only suggest that they are missing
    GivenUp,     // a repair has accepted their loss
    Discardable, // a start can discard them
    Lacked,      // missing or corrupt on a replica, but not lost
    Correctable, // the right value of the wrong field, bit or file name is known
    Diverged,
    Blocked, // by an open transaction
    Misindexed
};

/// Whether consumers will never get these records from the given files.
constexpr bool isLost(RecordFate fate)
{
    return fate <= RecordFate::GivenUp;
}

/// What the steps do for records.
enum class StepsOutcome : std::uint8_t {
    Unknown, // no simulated step decides it
    Saved,
    Refetched,
    PartlyLost,
    Removed,
    Exportable,
    RemovedButExportable,
    NeedsBackup,
    NeedsReplicaOrBackup,
    NeedsRescue,
    SavedAfterSkip,
    MayNeedRereading, // a wrong index may have kept them from consumers
    MayHaveBeenRead   // although they were aborted
};

struct FatedRecords {
    RecordFate fate = RecordFate::Gone;
    OffsetSet offsets = {};
    std::int64_t count = 0; // can differ from the number of offsets, as in LostRecords
    bool isExact = true;    // otherwise `count` is an upper bound
    StepsOutcome outcome = StepsOutcome::Unknown;
};

struct ReplicaLane {
    TimelineRow row = {}; // its name and segments, and the harms that no account knows, such as a wrong index
    Account account = {};
    std::vector<Offset> unindexed = {}; // the segments without an offset index
};

struct PartitionRecords {
    std::string name = {};                   // "orders-0", not escaped
    std::vector<FatedRecords> fates = {};    // worst first
    std::vector<ReplicaLane> lanes = {};     // empty if the partition is not drawn
    std::optional<std::int64_t> intact = {}; // the other records, if they can be counted

    // These are only read for a partition that is drawn.
    std::vector<Offset> zeroedAt = {};      // where the corrupt ranges begin that have a run of zeros
    std::vector<DamagedRecords> dated = {}; // when the records of worstOffsets() were written
    std::vector<std::string> groups = {};   // that have not passed worstOffsets() yet; escaped

    /// The lost offsets, or else those of the worst fate.
    OffsetSet worstOffsets() const;
};

/// What was found in the corrupt bytes of a partition.
struct CorruptContent {
    OffsetSet examined = {};
    OffsetSet readable = {};
};

/// Leaves the outcomes unknown, except for lost records.
PartitionRecords sortRecordsByFate(std::vector<ReplicaLane> lanes, const PartitionLoss& loss,
                                   const CorruptContent& content);
/// The same for merged results, which have no accounts.
PartitionRecords sortRecordsByFate(const std::string& partition, std::span<const TimelineRow> rows);

/// The part of `records` that concerns this replica.
OffsetSet offsetsOnLane(const FatedRecords& records, const ReplicaLane& lane);

/// Page 1 names no more ranges of one fate, and gives no more times, for each partition.
inline constexpr std::size_t kMostListedRanges = 4;
/// Beyond this number of partitions, page 1 draws only the worst and adds up the rest.
inline constexpr std::size_t kMostDrawnPartitions = 3;
/// Puts the worst partition first, and drops the lanes of those that are not drawn.
void chooseDrawnPartitions(std::vector<PartitionRecords>& partitions);

} // namespace core
