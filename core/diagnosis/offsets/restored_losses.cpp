#include "core/diagnosis/offsets/restored_losses.h"

#include <algorithm>

#include "core/broker/fetch/intact_headers.h"

namespace core {

namespace {

/// The offsets of `accepted` within the part, except those that are known to have no batch.
OffsetSet possiblyRestoredIn(const SegmentPart& part, const OffsetSet& accepted)
{
    std::vector<OffsetSpan> gaps;
    std::ranges::transform(part.gaps, std::back_inserter(gaps), &InnerGap::offsets);
    return accepted.from(part.offsets.from).below(part.offsets.to) - OffsetSet(std::move(gaps));
}

/// Reads the batch headers of the part below `end`, and adds each span of `accepted` in which records begin.
void addSpansWithRecords(std::vector<OffsetSpan>& restored, const OffsetSet& accepted, const FileContent& log,
                         const SegmentPart& part, Offset end)
{
    forEachIntactHeader(log, {.from = part.pos}, [&](const BatchHeader& header) {
        if (header.baseOffset >= end) {
            return false;
        }

        const auto span = std::ranges::upper_bound(accepted.spans(), header.baseOffset, {}, &OffsetSpan::to);
        const bool isAccepted = span != accepted.spans().end() && span->contains(header.baseOffset);
        const bool isNew = isAccepted && (restored.empty() || restored.back() != *span);
        if (isNew && !header.isControl() && validBatchAt(log.bytes(), static_cast<std::uint64_t>(header.pos.value))) {
            restored.push_back(*span);
        }
        return true;
    });
}

} // namespace

OffsetSet restoredSpansOf(const OffsetSet& accepted, const PartitionDir& partition, const OffsetTally& tally)
{
    std::vector<OffsetSpan> restored;
    for (const SegmentPart& part : tally.parts()) {
        if (part.kind != SegmentPart::Kind::Intact) {
            continue;
        }
        const OffsetSet candidates = possiblyRestoredIn(part, accepted);
        const Segment* const segment = partition.segment(part.segment);
        if (candidates.empty() || segment == nullptr) {
            continue;
        }
        if (const Result<FileContent> log = openFile(partition, segment->log.name)) {
            addSpansWithRecords(restored, accepted, log.value(), part, candidates.spans().back().to);
        }
    }
    return OffsetSet(std::move(restored));
}

} // namespace core
