#pragma once
// Holds the log dirs in each host's folder against that host's settings (core/case/hosts.h).

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Returns the findings that those about the files, `ofFiles`, leave open: a log dir that belongs to another node, and
/// a host whose log dirs are all empty.
std::vector<Finding> checkHosts(const Case& subject, std::span<const Finding> ofFiles);

/// If a log dir has another node ID than the configured one, and both IDs are in use, then it is another broker's
/// volume, and the setting must stay.
void noteOwnerOfStoredId(Finding& finding, const Case& subject);

} // namespace core
