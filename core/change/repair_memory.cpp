#include "core/change/repair_memory.h"

#include <algorithm>

namespace core {

const RememberedReplica* RepairMemory::find(const std::string& dir) const
{
    const auto found = std::ranges::lower_bound(replicas, dir, {}, &RememberedReplica::dir);
    return found != replicas.end() && found->dir == dir ? &*found : nullptr;
}

} // namespace core
