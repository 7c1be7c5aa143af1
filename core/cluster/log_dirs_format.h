#pragma once
// The JSON of the member `logDirs` of a result (schema 1), as far as its keys do not explain it. Results of other
// versions of Seglens must stay readable, so no key or position may change its meaning, and a new key must be optional.
//
// A cluster has very many replicas, so lists of small records are flat arrays of numbers, one record after the other:
//
//   key                       one record
//   segments                  base offset
//   epochs                    leader epoch, start offset
//   damage.holes, .givenUp    first offset, the offset after the last, the corrupt bytes in their place, a HoleContent
//   damage.tail               the same; exactly one record
//   damage.markers            offset of a transaction marker
//   metadata.brokerEpochs     node, broker epoch
//   replicaCounts             node, the number of its replicas
//
// A replica is in one of three conditions:
//
//   logEnd is a number        present
//   absent is true            it is assigned to the broker, but has no directory
//   neither                   unusable (ResultReplica::usable)

#include <array>

#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// Whether there are valid batches among the corrupt bytes of a hole.
struct HoleContent {
    static constexpr std::int64_t kNoBatches = 0;
    static constexpr std::int64_t kMisplacedBatches = 1; // they may be the replica's own, with a wrong header
    static constexpr std::int64_t kForeignBatches = 2;   // they are proven to be of another log
};

/// A list of node IDs in the object `assignment`.
struct AssignmentNodeList {
    const char* key;
    std::vector<std::int32_t> ClusterPartition::*nodes;
};

/// The lists are written in this order, and an empty one is left out.
inline constexpr auto kAssignmentNodeLists = std::to_array<AssignmentNodeList>({
    {"replicas", &ClusterPartition::replicas},
    {"isr", &ClusterPartition::isr},
    {"elr", &ClusterPartition::elr},
    {"lastKnownElr", &ClusterPartition::lastKnownElr},
    {"adding", &ClusterPartition::adding},
});

} // namespace core
