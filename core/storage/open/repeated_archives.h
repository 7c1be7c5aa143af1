#pragma once
// When the first archive of a broker was not enough, the collector runs again, and the user has two archives with the
// same log dirs. Side by side they would look like a broker with cloned disks, so they are read as one.

#include "core/storage/open/open.h"

namespace core {

/// Finds the archives that have a file list and the same log dirs, or the same host and paths, as a later one. That one
/// is changed: it gets the segments that only the earlier one has, and a note. Returns the indexes of the earlier ones
/// in ascending order, which the caller leaves out. A folder among `inputs` can be the later one too.
std::vector<std::size_t> joinRepeatedArchives(const std::vector<Opened*>& inputs);

/// Whether joinRepeatedArchives() considers this input. The archive of a host with empty disks counts too.
bool isArchiveWithFileList(const Opened& input);

/// Returns what earlier archives had in the place of this log dir, before its disk was replaced. They live as long as
/// `logDir`.
std::vector<const Directory*> replacedDisksOf(const Directory& logDir);

/// The same, whether or not the disk was replaced. The newest comes first.
std::vector<std::shared_ptr<const Directory>> earlierStatesOf(const Directory& logDir);

} // namespace core
