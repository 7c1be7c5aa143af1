#pragma once
// Which logs are read for a command that has --partition.

#include <set>
#include <string>

#include "core/base/kafka_names.h"
#include "core/format/file_name.h"

namespace core {

/// `named` is empty without that option. The metadata log is always read, because every partition is judged against it,
/// and for the same reason all are read if it is named. A replica's -future and -delete directories go with it.
inline bool isReadForPartitions(const std::string& dir, const std::set<std::string>& named)
{
    if (named.empty() || named.contains(dir) || named.contains(kClusterMetadataDir) || dir == kClusterMetadataDir) {
        return true;
    }
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    return name && named.contains(name->topic + '-' + std::to_string(name->partition));
}

} // namespace core
