#pragma once
// Recognizes brokers that have lost all their files, meta.properties included.

#include "core/merge/local_incidents.h"
#include "core/merge/merged_causes.h"

namespace core {

/// Adds an incident for each host whose empty folder must be the log dir of a broker that the metadata expects. All
/// partitions must have been gathered, because that counts the replicas of the nodes without a result.
void reportWipedHosts(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes);

} // namespace core
