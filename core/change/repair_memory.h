#pragma once
// What a journal remembers of the fault that its change has repaired. Afterwards the files no longer show which records
// were affected, but their owners may still have to be told (core/diagnosis/follow_up).

#include <optional>
#include <string>
#include <vector>

#include "core/base/id.h"

namespace core {

/// The only entry of an offset index that a rebuild has changed.
struct CorrectedIndexEntry {
    Offset offset = {};
    std::int64_t wrongPosition = 0;
    std::int64_t position = 0;
    friend bool operator==(const CorrectedIndexEntry&, const CorrectedIndexEntry&) = default;
};

struct RememberedReplica {
    std::string dir = {};
    std::string topicId = {}; // empty if the replica has none
    /// Its affected records, as core/diagnosis/offsets/affected_json.h writes them. This layer only stores the text.
    std::string records = {};
    std::optional<std::int32_t> lastEpoch = {}; // the newest leader epoch before the change
    /// Set if the log has lost its end. Once the broker runs, it gives the offsets from here on to new records.
    std::optional<Offset> reusedFrom = {};
    std::optional<CorrectedIndexEntry> indexEntry = {};
    friend bool operator==(const RememberedReplica&, const RememberedReplica&) = default;
};

struct RepairMemory {
    std::vector<std::string> problems = {};       // the ids of the findings in what the change touches, worst first
    std::vector<RememberedReplica> replicas = {}; // sorted by `dir`

    /// Null if nothing is remembered of this partition dir.
    const RememberedReplica* find(const std::string& dir) const;
    friend bool operator==(const RepairMemory&, const RepairMemory&) = default;
};

} // namespace core
