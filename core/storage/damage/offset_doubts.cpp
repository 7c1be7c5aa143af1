#include "core/storage/damage/offset_doubts.h"

#include <utility>

namespace core {

void OffsetDoubts::take(const PartitionDir& partition, const Segment& segment, const BatchHeader& header)
{
    if (std::exchange(segment_, segment.base) != segment.base) {
        previous_.reset();
        hasWarned_ = false;
    }
    if (hasWarned_ || (previous_ && previous_->pos == header.pos)) {
        return;
    }

    // Nearly all batches continue the one before, and are as right as that is.
    const bool continuesPrevious = previous_ && header.baseOffset == previous_->nextOffset();
    if (!continuesPrevious) {
        if (const Text doubt = doubtAbout(partition, segment, header); !doubt.empty()) {
            warnings_.push_back(
                sentence(TR("Offsets in segment %1 of %2 may be wrong: the batch at position %3 has base offset "
                            "%4, %5. No CRC covers that field. Run seglens check."),
                         {segment.base, arg::path(partition.dir), header.pos, header.baseOffset, doubt}));
            hasWarned_ = true;
        }
    }
    previous_ = header;
}

Text OffsetDoubts::doubtAbout(const PartitionDir& partition, const Segment& segment, const BatchHeader& header) const
{
    if (previous_ && header.baseOffset <= previous_->lastOffset) {
        return sentence(TR("but the batch at position %1 already reaches offset %2"),
                        {previous_->pos, previous_->lastOffset});
    }

    // Offsets in a segment are relative, with 32 bits.
    const bool isOutside = header.lastOffset < segment.base || header.lastOffset - segment.base > INT32_MAX ||
                           (segment.nextBase && header.lastOffset >= *segment.nextBase);
    if (isOutside) {
        return sentence(TR("which does not fit this segment"));
    }

    // No batch follows the last one, so only the checkpoint can contradict it.
    const bool isAdjacent = previous_ && std::cmp_equal(previous_->end(), header.pos.value);
    const bool endsLog = segment.isActive() && header.end() == segment.log.size && !header.isLegacy();
    if (isAdjacent && endsLog && previous_->nextOffset() + header.lastOffsetDelta + 1 == partition.highWatermark) {
        return sentence(TR("but the high watermark suggests %1"), {previous_->nextOffset()});
    }
    return {};
}

std::vector<Text> OffsetDoubts::takeWarnings()
{
    segment_.reset();
    return std::exchange(warnings_, {});
}

} // namespace core
