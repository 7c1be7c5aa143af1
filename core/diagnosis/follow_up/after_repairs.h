#pragma once
// The follow-ups that the journals of repairs hold.

#include "core/diagnosis/follow_up/accepted_records.h"
#include "core/diagnosis/follow_up/replica_now.h"

namespace core {

struct JournaledFollowUps : FollowUps {
    std::vector<FollowUp> markedAsDone = {};
    std::vector<AcceptedOnReplica> givenUp = {};
};

JournaledFollowUps followUpsOfRepairs(const Case& subject, std::size_t logDir, ReplicasNow& replicas);

} // namespace core
