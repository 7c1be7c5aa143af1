#pragma once
// Finds a host whose new disk was formatted with another cluster ID (core/case/wrong_cluster_id.h). By itself it looks
// like a healthy cluster that has no topics yet.

#include "core/cluster/local_incidents.h"

namespace core {

void reportWronglyFormattedHosts(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes);

} // namespace core
