#pragma once
// Completes the steps of a merge where they concern the whole cluster: a replaced disk, and the start.

#include "core/merge/cluster_report.h"
#include "core/merge/merged_permission.h"

namespace core {

/// The report must have its incidents, their steps and its verdict.
void completeClusterSteps(ClusterReport& report, const HostedLogDirs& logDirs, const MergedPermission& permission);

} // namespace core
