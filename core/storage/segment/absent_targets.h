#pragma once
// Segments and partition dirs that are symbolic links to nowhere. Their volume may only be unmounted, so their records
// are unread, and not missing.

#include "core/base/text.h"
#include "core/storage/segment/partition.h"

namespace core {

/// Returns the names of the segments' .log files that are such links.
std::vector<std::string> danglingLogsOf(const PartitionDir& partition);

/// Returns where the link at `path` leads. An archive does not tell, and the phrase then says so.
Text targetOfLinkPhrase(const Directory& logDir, const std::string& path);

/// Records the link as a ReadFailure, so that no finding rests on its absence, and no repair runs beside it.
Error recordAbsentTarget(const Directory& logDir, const std::string& path);

} // namespace core
