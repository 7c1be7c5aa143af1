#include "core/broker/fetch/wrong_base_offset.h"

#include <algorithm>

#include "core/broker/fetch/served_log.h"
#include "core/storage/segment/batch_finder.h"

namespace core {

Offset endOfOffsetsMissedBehind(Bytes log, const MisnumberedBatch& batch)
{
    if (batch.header.nextOffset() <= batch.logEnd) { // the next fetch can go on from there
        return batch.header.nextOffset();
    }

    const std::uint64_t responseEnd = static_cast<std::uint64_t>(batch.header.pos.value) + kDefaultFetchBytes;
    Offset end = batch.to;
    for (auto next = wholeEntryAt(log, batch.header.end()); next && next->end() <= responseEnd;
         next = wholeEntryAt(log, next->end())) {
        if (next->lastOffset < batch.segmentEnd) {
            end = std::max(end, next->nextOffset());
        }
    }
    return end;
}

void addEffectsOfArrival(ConsumerEffects& effects, Bytes log, const MisnumberedBatch& batch)
{
    const Offset claimedEnd = batch.header.nextOffset();
    FetchEffect dropped{.kind = FetchEffect::Kind::Drops};
    if (claimedEnd > batch.to) {
        dropped.from = batch.to;
        dropped.to = endOfOffsetsMissedBehind(log, batch);
    } else {
        const std::int64_t delivered = std::max(claimedEnd, batch.from) - batch.from;
        dropped.from = batch.from;
        dropped.to = batch.to + -delivered;
    }
    dropped.records = dropped.to - dropped.from;
    if (dropped.records > 0) {
        effects.add(dropped);
    }

    if (claimedEnd > batch.logEnd || claimedEnd < batch.from) {
        effects.add({.kind = FetchEffect::Kind::Derails, .from = batch.from, .to = batch.to});
    }
}

} // namespace core
