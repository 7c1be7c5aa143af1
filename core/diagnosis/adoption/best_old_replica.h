#pragma once
// Chooses which of a partition's old replicas a new cluster adopts, and tells what its batches would bring along.

#include <set>

#include "core/diagnosis/offsets/offset_set.h"
#include "core/storage/segment/partition.h"

namespace core {

/// A replica with the facts that an adoption needs from its batches. Batches with a wrong CRC contribute nothing.
struct ScannedReplica {
    PartitionDir files;
    std::optional<BatchHeader> lastBatch = {}; // nothing if the replica has no records
    TimestampMs newestTimestamp = {-1};
    std::uint64_t batchCount = 0;
    /// False if a segment is corrupt or unreadable. An incomplete last batch was never acknowledged, and does not
    /// count.
    bool intact = true;
    /// Whether another old replica has offsets that this one lacks. It is set only for the best replica, if that is
    /// intact.
    bool hasFillableGap = false;
    std::int32_t highestEpoch = -1;
    std::int64_t highestProducerId = -1;          // in __transaction_state, the highest that a record names
    std::set<std::int64_t> openTransactions = {}; // by producer ID
    /// The runs of consecutive offsets, in order. After very many gaps, the last run includes the rest of the log.
    std::vector<OffsetSpan> offsetRuns = {};

    /// Adoption copies one replica as it is, so the user must first repair the old files if this is true.
    bool needsRepair() const { return !intact || hasFillableGap; }
};

/// Scans all `replicas`, of which there must be one at least, and returns the one to adopt.
/// `clusterCreated` is for replicas that already lie in the new cluster, which may have appended to them: then only
/// batches from before that time count for the highest leader epoch and producer ID.
ScannedReplica chooseBestOldReplica(const std::vector<PartitionDir>& replicas,
                                    std::optional<TimestampMs> clusterCreated, const RunContext& context);

/// Whether `replica`, which is one of the new cluster, has already received all records of `best`. Scans `replica`.
bool hasReceivedRecordsOf(const PartitionDir& replica, const ScannedReplica& best, const RunContext& context);

} // namespace core
