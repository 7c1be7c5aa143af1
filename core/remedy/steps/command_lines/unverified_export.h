#pragma once
// The steps that export readable, but unverified records before a repair or a start removes them.

#include <set>

#include "core/base/text.h"
#include "core/case/commands/command.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

class Case;

Text unverifiedExportText(std::int64_t records);
/// `logDir` is the path of the log dir as the command names it.
Command unverifiedExportCommand(const std::string& logDir, const std::string& partition, OffsetSpan offsets);

/// Exports all such records of one or more partitions. `number` tells the file from those of other log dirs.
Command unverifiedExportCommand(const std::string& logDir, const std::set<std::string>& partitions,
                                std::int64_t number);

/// Tells the exports of several log dirs apart. It does not depend on the order in which the user named them.
std::int64_t exportNumberOf(const Case& subject, std::size_t logDir);

} // namespace core
