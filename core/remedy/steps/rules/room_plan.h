#pragma once
// Chooses what can leave a full disk that cannot be enlarged. It never chooses a part of a replica: the other replicas
// would delete the same records once that one leads, and the next check would ask for them back.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Some files, named as a shell takes them.
struct RemovableFiles {
    std::vector<std::string> words = {};
    std::uint64_t bytes = 0;
};

struct RoomPlan {
    // The broker needs none of these.
    std::uint64_t pendingDeletionBytes = 0; // .deleted files and -delete directories
    RemovableFiles rotatedLogs = {};
    RemovableFiles currentLogs = {}; // server logs that a process may have open, so they are emptied

    /// What must happen if those are not enough.
    enum class Rest : std::uint8_t {
        Nothing,
        FindOtherFiles, // most of the disk is not Kafka's, or no partition can go
        RemoveReplicas, // the other brokers have them
        MoveReplicas,   // to another disk, with links in their place
        LowerRetention  // the log dir is in service, so only the broker may change it
    };
    Rest rest = Rest::Nothing;
    RemovableFiles replicas = {}; // for RemoveReplicas and MoveReplicas: the names of their directories
    std::string topic = {};       // for LowerRetention
    std::uint64_t retentionBytes = 0;
    std::uint64_t freedByRetention = 0; // in this log dir
    std::int64_t unexpiredRecords = 0;  // at most, of the partitions in this log dir
};

struct RoomRequest {
    std::size_t logDir = 0;         // it must be on this host's disk
    std::uint64_t missingBytes = 0; // that must be freed at least
    bool isInService = false;
};

RoomPlan planRoom(const Case& subject, const Assessment& assessment, const RoomRequest& request);

} // namespace core
