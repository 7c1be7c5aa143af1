#pragma once
// Finds the files that the broker's user cannot open, by the owners and modes in the collector's file list. On the host
// itself, core/diagnosis/dirs/access_check.cpp does that.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct CollectedLogDir;

/// Leaves out what `earlier` already says, as it can about an archive that root has unpacked.
std::vector<Finding> checkListedOwners(const Case& subject, std::span<const Finding> earlier);

/// Whether the list shows that the broker's user can open everything in this log dir. A log dir of root shows nothing,
/// because the broker may run as anyone.
bool listGrantsAllAccess(const CollectedLogDir& collected, std::optional<std::uint32_t> givenUser);

} // namespace core
