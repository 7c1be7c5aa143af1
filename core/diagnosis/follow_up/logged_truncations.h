#pragma once
// A startup can cut off the end of a log without any repair. Afterwards only the server log shows it.

#include "core/diagnosis/follow_up/replica_now.h"

namespace core {

std::vector<FollowUp> followUpsOfServerLog(const Case& subject, std::size_t logDir, ReplicasNow& replicas);

} // namespace core
