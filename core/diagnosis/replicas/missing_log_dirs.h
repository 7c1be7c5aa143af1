#pragma once
// The findings about whole log dirs that must exist and are not in the case: those of other brokers of the cluster, and
// further disks of a broker that is in it.

#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replicas/listed_cluster.h"

namespace core {

/// Reports the brokers that have replicas and no log dir in the case. The findings go to the cluster's first log dir.
void reportUnseenBrokers(const Case& openedCase, const ListedCluster& cluster, const RootSink& sink);

/// Returns a finding for each of Broker::emptyDisks. They belong to the broker's first log dir.
std::vector<Finding> emptyDiskFindings(const Case& openedCase, const Broker& broker);

} // namespace core
