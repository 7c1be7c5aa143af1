#pragma once
// A lookup by time searches the whole log, but the broker tells clients only of offsets below its high watermark.

#include "core/storage/internal_topics/cluster_state.h"
#include "core/storage/segment/lookup.h"

namespace core {

struct WithheldLookup {
    bool isCertain = false; // otherwise the high watermark can have passed the record since its checkpoint
    Text note = {};
};

/// Nothing if the broker answers with the record that its lookup by time has found. `cluster` may be null.
std::optional<WithheldLookup> withheldLookup(const PartitionDir& partition, const ClusterState* cluster,
                                             const LookupResult& result);

} // namespace core
