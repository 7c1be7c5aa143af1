#include "core/diagnosis/inventory/disk_use.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace core {

namespace {

std::optional<DiskUse::Space> spaceOfLogDirs(const Inventory& inventory, std::span<const std::size_t> logDirs)
{
    DiskUse::Space space;
    std::set<std::string> counted;
    for (const std::size_t logDir : logDirs) {
        if (logDir >= inventory.logDirs.size() || !inventory.logDirs[logDir].fileSystem) {
            return std::nullopt;
        }
        const FileSystem& fileSystem = *inventory.logDirs[logDir].fileSystem;
        if (counted.insert(fileSystem.id).second) {
            space.capacityBytes += fileSystem.capacityBytes;
            space.freeBytes += fileSystem.freeBytes;
            space.usedBytes += fileSystem.usedBytes;
            if (fileSystem.serverLogBytes) {
                space.serverLogBytes = space.serverLogBytes.value_or(0) + *fileSystem.serverLogBytes;
            }
        }
    }
    return space.capacityBytes > 0 ? std::optional(space) : std::nullopt;
}

} // namespace

int DiskUse::Space::percentUsed() const
{
    const auto used = static_cast<double>(usedBytes);
    return static_cast<int>(std::ceil(100 * used / std::max(1.0, used + static_cast<double>(freeBytes))));
}

DiskUse diskUseOf(const Inventory& inventory, std::span<const std::size_t> logDirs)
{
    DiskUse use;
    if (!logDirs.empty() && logDirs.front() < inventory.logDirs.size()) {
        use.nodeId = inventory.logDirs[logDirs.front()].nodeId;
        use.running = inventory.logDirs[logDirs.front()].running;
    }

    const ReplicaInventory* previous = nullptr;
    for (const ReplicaInventory& replica : inventory.replicas) {
        if (std::ranges::find(logDirs, replica.logDir) == logDirs.end()) {
            continue;
        }
        if (previous == nullptr || previous->topic != replica.topic) {
            ++use.topics;
        }
        ++use.partitions;
        (isKafkasOwnTopic(replica.topic) ? use.internalBytes : use.topicBytes) += replica.figures.bytes;
        previous = &replica;
    }

    use.space = spaceOfLogDirs(inventory, logDirs);
    if (use.space) {
        // Sparse files, or a file system that compresses, can make the files larger than the space that they use.
        const std::uint64_t known = use.topicBytes + use.internalBytes + use.space->serverLogBytes.value_or(0);
        use.space->otherBytes = use.space->usedBytes - std::min(known, use.space->usedBytes);
    }
    return use;
}

} // namespace core
