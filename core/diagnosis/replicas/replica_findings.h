#pragma once
// The findings that follow from comparing a partition's replicas. They need no files, only the comparison, so that the
// check of a case and the merged results of its hosts say the same.

#include <functional>
#include <set>

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/producers/lost_markers.h"
#include "core/diagnosis/replica_states/partition_outcome.h"
#include "core/diagnosis/replicas/empty_log_dir.h"
#include "core/diagnosis/replicas/replica_outcome.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

/// What the findings say beyond the comparison, and only the caller can know.
struct ReplicaDetails {
    std::function<std::string(std::size_t replica)> path; // how a message names the replica's directory; escaped
    std::vector<std::string> groups = {};                 // that a partition of __consumer_offsets holds; escaped
    std::vector<LostMarker> markers = {};                 // transaction markers in the offsets that no replica has
    OffsetSet correctable = {};                           // of those offsets, the ones that a repair can correct
    bool showsKeys = true;                                // a message may quote the key of a record
    /// The replicas of hosts that were checked only in part. The comparison takes their unread batches for intact.
    std::set<std::size_t> partlyChecked = {};
    std::set<std::size_t> withSpoiledBatches = {}; // the replicas with ReplicaFiles::hasSpoiledBatches

    // These read the files, and are empty if the caller has none.
    /// Counts the records of a replica at these offsets. Compaction leaves fewer records than offsets.
    std::function<std::int64_t(std::size_t replica, OffsetSpan offsets)> countRecords = {};
    /// Tells whether the times of a running replica's files show that it has got no record since its broker started.
    std::function<bool(std::size_t replica)> isIdleSinceStartup = {};
    /// Tells whether the overlapping segments of a replica may have records that a replacement would lose.
    std::function<bool(std::size_t replica)> overlapHasOwnRecords = {};
};

/// Takes a finding about the replica that has this index in PartitionReplicas::replicas.
using ReplicaSink = std::function<void(std::size_t replica, Finding)>;

/// Reports each replica that has diverged, is damaged, is absent or lags behind. A healthy replica gets no finding. An
/// absent one for which no other replica has records is left to reportAbsences().
void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                    const ReplicaDetails& words, const ReplicaSink& sink);

} // namespace core
