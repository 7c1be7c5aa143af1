#pragma once
// Controllers that come back from a backup or a disk snapshot have an older metadata log than their brokers. They elect
// a leader among themselves, and the brokers then truncate their copies, which have the only record of the changes.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Reports each such controller. In commands, paths below `workingDir` are relative to it.
std::vector<Finding> checkRolledBackVoters(const Case& subject, const std::string& workingDir,
                                           const RunContext& context);

} // namespace core
