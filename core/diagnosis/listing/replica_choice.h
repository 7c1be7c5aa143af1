#pragma once
// Which replica of a partition is read for its records. Both programs list, export and count only that one.

#include <span>

#include "core/base/text.h"
#include "core/diagnosis/listing/case_source.h"
#include "core/diagnosis/replica_states/replica_model.h"
#include "core/storage/segment/partition.h"

namespace core {

struct ReplicaIdentity {
    std::string dirName = {};   // such as "orders-0"; empty for what is no replica, such as a single file
    std::string clusterId = {}; // empty: unknown
};

/// The numbers in `dirs`, with the replicas of each partition together. A mirrored topic has the same name in another
/// cluster, and is another topic.
std::vector<std::vector<std::size_t>> groupByPartition(std::span<const ReplicaIdentity> dirs);

struct OfferedReplica {
    std::string name = {}; // for the notes; escaped
    const PartitionDir* files = nullptr;
    const ReplicaState* surveyed = nullptr; // if a check has read its batches already
};

/// Only reading every batch finds the corrupt ones, and that is too slow for a look at a few records of large logs.
enum class ChoiceDepth : std::uint8_t { SegmentEnds, Batches };

struct ReplicaChoice {
    std::size_t chosen = 0;
    std::vector<Text> notes = {}; // one for each other replica that has records which the chosen one has not
};

/// `replicas` must not be empty. Among equals, the first one is chosen.
ReplicaChoice chooseReplica(std::span<const OfferedReplica> replicas, ChoiceDepth depth, const CaseSource& caseSource,
                            const RunContext& context);

/// ReplicaChoice::notes for a replica that is chosen already, from a read of all batches.
std::vector<Text> notesOnOtherReplicas(std::span<const OfferedReplica> replicas, std::size_t chosen,
                                       const CaseSource& caseSource, const RunContext& context);

} // namespace core
