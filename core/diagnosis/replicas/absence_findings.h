#pragma once
// The findings about replicas that must exist and have no directory, where no comparison of replicas has reported
// them. That is mostly because no other replica in the case has any records.

#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/diagnosis/replicas/listed_cluster.h"

namespace core {

/// Reports the absent replicas of the cluster's brokers, except for those in `alreadyReported`.
void reportAbsences(const Case& openedCase, const ListedCluster& cluster, const std::set<ReplicaKey>& alreadyReported,
                    const RootSink& sink);

} // namespace core
