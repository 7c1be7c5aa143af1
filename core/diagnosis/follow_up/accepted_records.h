#pragma once
// What repairs have given up, counted once for all journals and replicas of a partition.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// What one repair gave up on one replica, and that replica does not have again.
struct AcceptedOnReplica {
    std::string dir = {};
    OffsetSet offsets = {};
    OffsetSet reused = {};                    // where a readable record is another one than the lost one
    std::optional<std::int64_t> records = {}; // if the repair has counted fewer than offsets, as after compaction
};

/// For FollowUps::accepted. The assessment adds what the journals of brokers that are not in view have given up.
AffectedRecords acceptedRecordsOf(std::span<const AcceptedOnReplica> journaled, const Assessment& assessment);

} // namespace core
