#include "core/diagnosis/dirs/short_swap.h"

#include <algorithm>

#include "core/records/compare/compare.h"

namespace core {

namespace {

/// The split of a segment leaves several .swap files, each of which goes on where the one before ends.
bool isContinuedByOtherSwap(const PartitionDir& partition, Offset swapBase, Offset replacedEnd)
{
    return std::ranges::any_of(partition.files, [&](const NamedFile& file) {
        const bool isSwappedLog = file.name.kind == FileKind::Log && file.name.state == FileState::Swap;
        return isSwappedLog && file.name.base > swapBase && file.name.base < replacedEnd;
    });
}

} // namespace

std::optional<Offset> firstRecordDroppedBySwap(const PartitionDir& partition, const NamedFile& swap, Offset swapEnd,
                                               const RunContext& context)
{
    const Offset swapBase = swap.name.base.value_or(swapEnd);
    const Segment* const lastReplaced = partition.segmentOf(std::max(swapBase, swapEnd + -1));
    if (lastReplaced == nullptr || lastReplaced->base < swapBase) { // the originals are deleted already
        return std::nullopt;
    }
    const Offset replacedEnd = glanceSegmentEnd(partition, *lastReplaced).value_or(swapEnd);
    if (replacedEnd <= swapEnd || isContinuedByOtherSwap(partition, swapBase, replacedEnd)) {
        return std::nullopt;
    }

    // The cleaner leaves the active segment alone, and a split keeps every record.
    if (lastReplaced->isActive()) {
        return swapEnd;
    }

    // The cleaner does remove the last records of a closed segment, but only those that later ones supersede.
    const auto replaced = std::ranges::find(partition.segments, lastReplaced->base, &Segment::base);
    const std::span<const Segment> original(replaced, partition.segments.end());
    std::vector<Segment> swapped(original.begin(), original.end());
    swapped.front() = {.base = swapBase, .log = swap.entry};
    swapped.front().nextBase = lastReplaced->nextBase;

    const Result<Comparison> compared = compareLogs(
        {CompareInput{&partition, swapped}, CompareInput{&partition, original}}, context, [](const Error&) {});
    if (!compared) {
        return std::nullopt;
    }
    const std::optional<Offset> dropped = compared.value().missing.front().firstUnexplained;
    return dropped >= swapEnd ? dropped : std::nullopt;
}

} // namespace core
