#pragma once
// What the batches of one replica would bring into another cluster.

#include <set>

#include "core/replicas/replica_model.h"
#include "core/segment/partition.h"

namespace core {

struct ReplicaSurvey {
    PartitionDir files;
    std::optional<BatchHeader> last = {};
    TimestampMs newest = {-1};
    std::uint64_t batches = 0;
    bool intact = true; // an incomplete last batch was never acknowledged, and does not count
    std::int32_t highestEpoch = -1;
    std::int64_t highestProducerId = -1;          // also those that records of __transaction_state name
    std::set<std::int64_t> openTransactions = {}; // by producer ID
    bool hasWanted = false;
    std::vector<OffsetSpan> held = {}; // in order; after very many gaps, the last one includes the rest

    /// Whether `other` has offsets that this log lacks between its log start offset and its end. A compacted log may.
    bool lacksOffsetsOf(const ReplicaSurvey& other) const;
};

struct SurveyQuery {
    std::optional<TimestampMs> before = {}; // only older batches count for the epoch and the producer ID
    std::optional<BatchHeader> wanted = {};
};

/// Reads all its segments. One that cannot be read makes it not intact.
ReplicaSurvey surveyReplica(PartitionDir partition, const SurveyQuery& query, const RunContext& context);

} // namespace core
