#include "core/diagnosis/offsets/copied_gaps.h"

#include <algorithm>

#include "core/case/case.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/offsets/replica_facts.h"
#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// A lookup skips what it cannot read, so a damaged replica would seem to have the gap too. The whole log is read.
bool isIntact(const PartitionDir& peer, const RunContext& context)
{
    // Only its index tells a segment that was cut or emptied from one that was compacted.
    const auto hasIndex = [](const Segment& segment) { return segment.index.has_value(); };
    return std::ranges::all_of(peer.segments, hasIndex) && segmentsOfOrphanIndexes(peer).empty() &&
           std::ranges::none_of(accountOfCompacted(peer, context).ranges, &AccountRange::isUnexplained);
}

} // namespace

std::vector<std::shared_ptr<const Directory>> peersToAskAboutGaps(const Case& openedCase, std::size_t logDir,
                                                                  const PartitionDir& replica, const Settings& settings)
{
    const std::vector<std::size_t>& peers = openedCase.brokerOf(logDir).peerLogDirs;
    const auto isSentInPart = [&](std::size_t peer) { return lacksSegments(openedCase, peer, replica.dir); };
    if (peers.empty() || !cleanupPolicyOf(replica, settings).everCompacted ||
        std::ranges::any_of(peers, isSentInPart)) {
        return {};
    }
    return openedCase.directoriesOf(peers);
}

CleanedPeers::CleanedPeers(const PartitionDir& replica, std::span<const std::shared_ptr<const Directory>> peerLogDirs)
{
    for (const std::shared_ptr<const Directory>& logDir : peerLogDirs) {
        if (const auto entry = logDir->find(replica.dir); entry && !entry.value()) {
            continue;
        }
        Result<PartitionDir> peer = glancePartition(logDir, replica.dir);
        if (!peer || topicIdOf(peer.value()) != topicIdOf(replica)) {
            cleanerPoint_ = {};
            return;
        }
        cleanerPoint_ = std::max(cleanerPoint_, checkpointedCleanerPoint(peer.value()));
        peers_.push_back(std::move(peer).value());
    }
}

bool CleanedPeers::haveCompactedAway(OffsetSpan gap, const RunContext& context)
{
    const auto hasSameGap = [&](const PartitionDir& peer) {
        const Result<LookupResult> next = findOffset(peer, gap.from, context, {.withTruth = false});
        return next && next.value().broker && next.value().broker->offset >= gap.to;
    };
    if (cleanerPoint_ < gap.to || !std::ranges::all_of(peers_, hasSameGap)) {
        return false;
    }

    if (!areIntact_) {
        areIntact_ = std::ranges::all_of(peers_, [&](const PartitionDir& peer) { return isIntact(peer, context); });
    }
    return *areIntact_;
}

} // namespace core
