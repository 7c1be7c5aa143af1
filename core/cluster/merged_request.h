#pragma once
// Where the results cannot bound a repair, the steps leave its partition alone and ask for the files of all replicas. A
// check on the host would take a bad copy for a damaged replica, and accept a needless loss.

#include "core/cluster/merged_causes.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

/// The names are as in RepairsOfHost.
PartitionNames undecidedPartitionsOf(const MergedWork& work);

/// Returns those of the actions that need not wait for the answer. They start no broker.
SlottedActions workBeforeRequest(const SlottedActions& sorted, const ClusterHosts& hosts, const Assessment& assessment);

Actions requestForUndecided(const MergedWork& work, const ClusterHosts& hosts, const HostedLogDirs& logDirs);

} // namespace core
