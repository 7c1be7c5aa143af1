#include "core/records/compare/diff_voter.h"

#include <algorithm>

#include "core/records/compare/diff_reader.h"
#include "core/storage/segment/batch_search.h"

namespace core {

bool DiffVoter::has(const BatchHeader& header, Bytes batch)
{
    const Segment* const segment = replica_->segmentOf(header.lastOffset);
    if (segment == nullptr) {
        return false;
    }
    if (segment != segment_ || header.lastOffset < asked_) {
        const FileContent index = openFileOrEmpty(*replica_, segment->index);
        segment_ = segment;
        log_ = openFileOrEmpty(*replica_, segment->log.name);
        index_ = OffsetIndexView(index.prefix(OffsetIndexView(index, {}).entries() * kOffsetEntryBytes), segment->base);
        behind_ = PagesBehind(log_);
        pos_ = 0;
    }

    asked_ = header.lastOffset;
    pos_ = std::min(std::max(pos_, searchStartOf(index_, asked_, {}).position), log_.size());
    for (auto next = readBatchHeader(log_.bytes(), pos_); next && next->lastOffset < asked_;
         next = readBatchHeader(log_.bytes(), pos_)) {
        pos_ = next->end();
        behind_.reached(pos_);
    }
    behind_.reached(pos_);
    return isEqualBytes(log_.bytes(pos_, batch.size()), batch);
}

} // namespace core
