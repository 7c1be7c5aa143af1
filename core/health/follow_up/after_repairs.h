#pragma once
// The follow-ups that the journals of repairs hold.

#include "core/health/follow_up/replica_now.h"

namespace core {

struct JournaledFollowUps : FollowUps {
    std::vector<FollowUp> markedAsDone = {};
};

JournaledFollowUps followUpsOfRepairs(const Case& subject, std::size_t logDir, ReplicasNow& replicas);

} // namespace core
