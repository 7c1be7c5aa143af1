#pragma once
// Whether a partition is compacted and whether retention deletes from it. Internal topics are created with their own
// policy, which overrides the broker's defaults.

#include <cstdint>

#include "core/storage/segment/partition.h"
#include "core/storage/settings/settings.h"

namespace core {

struct CleanupPolicy {
    bool known = false; // false: `compacts` and `deletes` are inferred from the cleaner checkpoint
    bool compacts = false;
    bool deletes = true;
    bool everCompacted = false; // now or under an earlier policy, so gaps between offsets are normal
    std::int64_t retentionMs = -1;
    bool builtInPolicy = false; // the internal topic's own value, not that of the settings
    bool builtInRetention = false;
    bool byOwner = false; // assumed to be as its application creates the topic (topic_owners.h)
};

CleanupPolicy cleanupPolicyOf(const PartitionDir& partition, const Settings& settings);

/// Whether the configured cleanup.policy contains "compact".
bool configuresCompaction(const Settings& settings);

} // namespace core
