#pragma once
// The partitions that a broker's checkpoint files list. Those outlast a partition's directory, and so tell which
// partition it was that someone has renamed and deleted.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"

namespace core {

class CheckpointedPartitions {
public:
    /// `logDirs` are paths on disk. One without checkpoints adds nothing.
    explicit CheckpointedPartitions(const std::vector<std::string>& logDirs);

    /// Nothing if no checkpoint lists the partition.
    std::optional<std::string> logDirOf(const std::string& partition) const;

    /// Returns the listed partition that a directory is named after, such as orders-0 for orders-0.bak, or for itself.
    std::optional<std::string> namedBy(const std::string& dir) const;

    /// The listed partitions that have no directory, and had this high watermark.
    std::vector<std::string> vanishedAt(Offset highWatermark) const;

private:
    struct Listed {
        std::string logDir;
        std::optional<Offset> highWatermark = {};
    };

    bool hasVanished(const std::string& partition) const;

    std::map<std::string, Listed> partitions_;
};

} // namespace core
