#include "core/offsets/copied_gaps.h"

#include <algorithm>

#include "core/offsets/partial_copy.h"
#include "core/offsets/replica_facts.h"
#include "core/segment/lookup.h"

namespace core {

CleanedPeers::CleanedPeers(const PartitionDir& replica, std::span<const std::shared_ptr<const Directory>> peerLogDirs)
{
    for (const std::shared_ptr<const Directory>& logDir : peerLogDirs) {
        if (const auto entry = logDir->find(replica.dir); entry && !entry.value()) {
            continue;
        }

        // An index without its .log file stands for a segment that was lost or not sent, and may have the records.
        Result<PartitionDir> peer = glancePartition(logDir, replica.dir);
        if (!peer || topicIdOf(peer.value()) != topicIdOf(replica) || !segmentsOfOrphanIndexes(peer.value()).empty()) {
            cleanerPoint_ = {};
            return;
        }
        cleanerPoint_ = std::max(cleanerPoint_, checkpointedCleanerPoint(peer.value()));
        peers_.push_back(std::move(peer).value());
    }
}

bool CleanedPeers::haveCompactedAway(OffsetSpan gap, const RunContext& context) const
{
    const auto hasSameGap = [&](const PartitionDir& peer) {
        const Result<LookupResult> next = findOffset(peer, gap.from, context, {.withTruth = false});
        return next && next.value().broker && next.value().broker->offset >= gap.to;
    };
    return cleanerPoint_ >= gap.to && std::ranges::all_of(peers_, hasSameGap);
}

} // namespace core
