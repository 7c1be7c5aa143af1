#pragma once
// The steps for stranded records change log.dirs, and with it the paths in later commands.

#include <set>

#include "core/case/origin.h"
#include "core/diagnosis/replicas/stranded_records.h"

namespace core {

/// What the steps do to log.dirs.
struct ChangeOfLogDirs {
    std::set<std::size_t> added;
    std::set<std::size_t> dropped;
};

ChangeOfLogDirs changeOfLogDirsIn(const Case& subject, const Strandings& strandings);

/// Makes the commands on a host name the log dirs that its broker uses after those steps.
void assumeNewLogDirs(std::vector<Origin>& origins, const Case& subject, const Strandings& strandings);

} // namespace core
