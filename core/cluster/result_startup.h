#pragma once
// What a host adds to its result so that a merge can decide about its start, and can write commands for it.

#include "core/cluster/result_log_dir.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Returns LogDirInfo::startupDoubts of one of Case::brokers().
std::vector<StartupDoubt> startupDoubtsOf(const Assessment& assessment, std::size_t broker);

/// Returns LogDirInfo::origin of the log dir at this path, which may be an empty folder. Nothing unless a settings file
/// of the case names that path, because only then was the check made on the broker's own host.
std::optional<Origin> originOfCheckedPath(const Case& checkedCase, const std::string& path);

} // namespace core
