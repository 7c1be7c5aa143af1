#pragma once
// The first archive of a ticket often has the only trace of a loss: the high watermarks from before the next startup.

#include "core/diagnosis/follow_up/replica_now.h"

namespace core {

std::vector<FollowUp> followUpsOfEarlierArchives(const Case& subject, std::size_t logDir, ReplicasNow& replicas);

} // namespace core
