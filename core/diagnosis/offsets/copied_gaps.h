#pragma once
// A follower that catches up with a compacted leader copies the leader's gaps. Until its own cleaner has come that far,
// its files alone cannot tell such a gap from a lost segment.

#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/base/run_context.h"
#include "core/diagnosis/offsets/offset_set.h"
#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

class Case;

/// The log dirs of the other brokers, to be asked about the gaps of this replica. There are none if it is not
/// compacted, or if segments of another replica were not sent.
std::vector<std::shared_ptr<const Directory>>
peersToAskAboutGaps(const Case& openedCase, std::size_t logDir, const PartitionDir& replica, const Settings& settings);

/// The other replicas of a partition, as witnesses of what compaction has removed.
class CleanedPeers {
public:
    /// No segment is read yet.
    CleanedPeers(const PartitionDir& replica, std::span<const std::shared_ptr<const Directory>> peerLogDirs);

    /// Whether the cleaner of one of them has passed `gap`, none has a record in it, and all are intact.
    bool haveCompactedAway(OffsetSpan gap, const RunContext& context);

private:
    std::vector<PartitionDir> peers_;
    Offset cleanerPoint_ = {}; // the furthest; 0 if one of them is unreadable or of another topic
    std::optional<bool> areIntact_;
};

} // namespace core
