#pragma once
// A broker that comes back from a disk snapshot has consistent files, so nothing in them shows what is missing. It
// fetches its replicated partitions again. The others have lost whatever was written since, and only the other nodes
// can show that the broker was at work for longer.

#include "core/diagnosis/follow_up/replica_now.h"

namespace core {

struct ReplicaState;

/// Whether `follower` has records that `leader` wrote in its last epoch, and of which none of its own files knows.
bool lacksOwnWrites(const ReplicaState& leader, const ReplicaState& follower);

std::vector<FollowUp> followUpsOfOlderFiles(const Case& subject, const Assessment& assessment, std::size_t logDir,
                                            ReplicasNow& replicas, const RunContext& context);

} // namespace core
