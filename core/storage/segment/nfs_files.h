#pragma once
// An NFS client does not delete a file that is open. It renames it to .nfs and some hex digits, and deletes it when the
// last process closes it. So a stop of the broker deletes such a file for good.

#include <set>
#include <string_view>

#include "core/storage/segment/partition.h"

namespace core {

bool isNfsName(std::string_view name);

/// Returns the names of those files that begin with a batch which the log should have, and lacks.
std::set<std::string> nfsFilesWithMissingRecords(const PartitionDir& partition);

} // namespace core
