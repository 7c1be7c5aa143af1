#include "core/remedy/repair/planner/readable_records.h"

#include <algorithm>

#include "core/records/query/search.h"
#include "core/storage/damage/unverified_records.h"

namespace core {

ReadableRecords readableRecordsAmong(const OffsetSet& discarded, const std::shared_ptr<const Directory>& logDir,
                                     const std::string& dir, const RunContext& context)
{
    const auto partition = glancePartition(logDir, dir);
    if (!partition) {
        return {};
    }

    const auto isDiscarded = [&discarded](Offset offset) {
        const auto next = std::ranges::upper_bound(discarded.spans(), offset, {}, &OffsetSpan::to);
        return next != discarded.spans().end() && next->contains(offset);
    };

    ReadableRecords readable;
    const auto count = [&](const SearchHit& hit) {
        const Offset offset = hit.place.offset;
        if (hit.record != nullptr && !hit.place.control && isDiscarded(offset)) {
            // A command that asks for a single offset gets no record that lacks one.
            const Offset end = offset + (lacksOffset(hit.place.batch) ? 2 : 1);
            readable.offsets = {readable.records == 0 ? offset : std::min(readable.offsets.from, offset),
                                std::max(readable.offsets.to, end)};
            ++readable.records;
        }
        return true;
    };

    const ListedPartition listed(partition.value().dir, partition.value(), InternalDecoder(std::string_view()));
    const BatchFilter corrupt = parseBatchFilter("corrupt").filter;
    for (const Segment& segment : partition.value().segments) {
        const OffsetSet ofSegment({{segment.base, segment.nextBase.value_or(Offset{INT64_MAX})}});
        if (!commonOffsets(ofSegment, discarded).empty()) {
            // What cannot be read is not offered for an export.
            std::ignore = searchRecords(listed, corrupt, context, count, {.segment = segment.base, .onlyDamage = true});
        }
    }
    return readable;
}

} // namespace core
