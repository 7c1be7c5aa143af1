#pragma once
// A follower that catches up with a compacted leader copies the leader's gaps. Until its own cleaner has come that far,
// its files alone cannot tell such a gap from a lost segment.

#include <memory>
#include <span>
#include <vector>

#include "core/base/run_context.h"
#include "core/offsets/offset_set.h"
#include "core/segment/partition.h"

namespace core {

/// The other replicas of a partition, as witnesses of what compaction has removed.
class CleanedPeers {
public:
    /// `peerLogDirs` are those of the other brokers. No segment is read yet.
    CleanedPeers(const PartitionDir& replica, std::span<const std::shared_ptr<const Directory>> peerLogDirs);

    /// Whether the cleaner of one of them has passed `gap`, and none has a record in it.
    bool haveCompactedAway(OffsetSpan gap, const RunContext& context) const;

private:
    std::vector<PartitionDir> peers_;
    Offset cleanerPoint_ = {}; // the furthest; 0 if the files of a peer are incomplete
};

} // namespace core
