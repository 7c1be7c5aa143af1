#include "core/storage/segment/checkpointed_partitions.h"

#include <cctype>

#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/storage/segment/partition.h"

namespace core {

namespace {

/// As a whole word, so that orders-10.bak is not taken for orders-1, nor backorders-1.bak.
bool mentionsPartition(const std::string& dir, const std::string& partition)
{
    const std::size_t from = dir.find(partition);
    if (from == std::string::npos) {
        return false;
    }
    const bool beginsWord = from == 0 || std::isalnum(static_cast<unsigned char>(dir[from - 1])) == 0;
    return beginsWord && std::isdigit(static_cast<unsigned char>(dir[from + partition.size()])) == 0;
}

} // namespace

CheckpointedPartitions::CheckpointedPartitions(const std::vector<std::string>& logDirs)
{
    for (const std::string& logDir : logDirs) {
        const auto root = readRoot(*diskDirectory(logDir, /*hasRootFiles=*/true));
        if (!root) {
            continue;
        }
        const RootState& state = *root.value();
        for (const OffsetCheckpoint* const checkpoint : {&state.highWatermarks, &state.recoveryPoints}) {
            for (const PartitionOffset& entry : checkpoint->entries) {
                const std::string name = entry.topic + '-' + std::to_string(entry.partition);
                if (name == lastName(name)) { // a corrupt line must not lead out of the log dir
                    partitions_.try_emplace(name,
                                            Listed{logDir, state.highWatermarks.find(entry.topic, entry.partition)});
                }
            }
        }
    }
}

std::optional<std::string> CheckpointedPartitions::logDirOf(const std::string& partition) const
{
    const auto found = partitions_.find(partition);
    return found == partitions_.end() ? std::nullopt : std::optional(found->second.logDir);
}

std::optional<std::string> CheckpointedPartitions::namedBy(const std::string& dir) const
{
    if (partitions_.contains(dir)) {
        return dir;
    }

    // A name such as old-orders-0 can also be that of a partition which is newer than the checkpoints.
    const bool mayBeOtherPartition = parsePartitionDirName(dir).has_value();
    std::optional<std::string> longest;
    for (const auto& [partition, listed] : partitions_) {
        const bool isLonger = !longest || partition.size() > longest->size();
        if (isLonger && mentionsPartition(dir, partition) && (!mayBeOtherPartition || hasVanished(partition))) {
            longest = partition;
        }
    }
    return longest;
}

std::vector<std::string> CheckpointedPartitions::vanishedAt(Offset highWatermark) const
{
    std::vector<std::string> found;
    for (const auto& [partition, listed] : partitions_) {
        if (listed.highWatermark == highWatermark && hasVanished(partition)) {
            found.push_back(partition);
        }
    }
    return found;
}

bool CheckpointedPartitions::hasVanished(const std::string& partition) const
{
    return !statusOf(joinPath(partitions_.at(partition).logDir, partition));
}

} // namespace core
