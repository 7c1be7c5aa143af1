#pragma once
// Makes one procedure of all that the incidents of a merge ask for.

#include "core/merge/merged_permission.h"
#include "core/steps/procedure/render.h"

namespace core {

/// Returns the procedure for the problems, and gives each note its own steps. The report must have its verdict.
Procedure procedureOfMerge(ClusterReport& report, const MergedWork& work, const HostedLogDirs& logDirs,
                           const MergedPermission& permission, Addressee addressee);

} // namespace core
