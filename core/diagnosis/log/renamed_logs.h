#pragma once
// Finds the .log files that someone has renamed, as to "...554.log.bak" or "broken". The broker no longer reads them,
// but their records are not lost. A file is recognised by its first batch, whatever its name.

#include <map>

#include "core/diagnosis/check_support/check_context.h"

namespace core {

/// Returns the base offset of the missing segment that each such file holds, by the name of the file. Of several files
/// with the same segment, only the largest is returned, since the others may be unfinished copies.
std::map<std::string, Offset> renamedLogsOf(const PartitionDir& partition, bool isCompacted);
std::map<std::string, Offset> renamedLogsOf(CheckContext& context);

} // namespace core
