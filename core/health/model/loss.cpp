#include "core/health/model/loss.h"

#include <algorithm>

namespace core {

bool PartitionLoss::discardsOnlyDestroyed() const
{
    return destroyed.count > 0 && intactDiscarded == 0 && (discarded.offsets - destroyed.offsets).empty();
}

Loss Loss::withoutDiscardOfDestroyed() const
{
    Loss told = *this;
    for (PartitionLoss& each : told.partitions) {
        if (each.discardsOnlyDestroyed()) {
            each.discarded = {};
        }
    }
    return told;
}

std::int64_t Loss::total(LossKind kind) const
{
    std::int64_t sum = 0;
    for (const PartitionLoss& each : partitions) {
        sum += std::clamp<std::int64_t>((each.*kind).count, 0, INT64_MAX - sum);
    }
    return sum;
}

const PartitionLoss* Loss::find(const std::string& partition) const
{
    const auto found = std::ranges::lower_bound(partitions, partition, {}, &PartitionLoss::partition);
    return found != partitions.end() && found->partition == partition ? &*found : nullptr;
}

void Loss::restore(const std::string& partition, OffsetSpan offsets)
{
    const auto found = std::ranges::lower_bound(partitions, partition, {}, &PartitionLoss::partition);
    if (found == partitions.end() || found->partition != partition) {
        return;
    }
    for (LostRecords* const lost : {&found->missing, &found->destroyed}) {
        const OffsetSet restored = commonOffsets(lost->offsets, OffsetSet({offsets}));
        lost->offsets = lost->offsets - restored;
        lost->count -= std::clamp<std::int64_t>(restored.size(), 0, lost->count);
    }
}

} // namespace core
