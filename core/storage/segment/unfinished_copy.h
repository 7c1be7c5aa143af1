#pragma once
// WinSCP, rsync, browsers and the like write a file under a temporary name, and rename it when it is complete. Such a
// name therefore shows a transfer that broke off, and says nothing about the broker.

#include "core/io/read_failures.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Returns "data.tgz" for "data.tgz.crdownload". Empty if the name has no such ending.
std::string withoutTransferEnding(const std::string& name);

/// Searches the root files and the partition dirs, or only `onlyDir` if that is not empty. The failure concerns all of
/// those, since the transfer may not have reached other files at all. A large log dir is not searched to its end.
std::optional<ReadFailure> unfinishedCopyIn(const std::shared_ptr<const Directory>& logDir, const std::string& onlyDir);

/// For a partition with a problem, which that search may not have reached.
void recordIfUnfinished(const PartitionDir& partition);

} // namespace core
