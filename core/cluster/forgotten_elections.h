#pragma once
// Finds the last quorum leader that must start after the other voters (core/diagnosis/brokers/last_quorum_leader.h).
// Its own host cannot always tell, because it does not see what the others remember.

#include "core/cluster/local_incidents.h"

namespace core {

void reportForgottenElections(const HostedLogDirs& logDirs, LocalIncidents& localIncidents, MergedCauses& causes);

} // namespace core
