#include "core/health/model/loss.h"

#include <algorithm>

namespace core {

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
    LostRecords& missing = found->missing;
    const OffsetSet restored = commonOffsets(missing.offsets, OffsetSet({offsets}));
    missing.offsets = missing.offsets - restored;
    missing.count -= std::clamp<std::int64_t>(restored.size(), 0, missing.count);
}

} // namespace core
