#pragma once
// A repair is first simulated in memory, and its result is checked again. The types here carry over what the check
// before the repair has read, so that the one after it reads only what has changed.

#include <map>
#include <set>
#include <span>

#include "core/diagnosis/replica_survey/replica_survey.h"

namespace core {

/// Names one replica in a case.
struct ReplicaKey {
    std::size_t logDir = 0;        // the index in the case
    std::string partitionDir = {}; // "orders-0"
    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const ReplicaKey&, const ReplicaKey&) = default;
};

/// Finds the surveyed partition that a replica is part of. The index points into `surveys`, and must not be used once
/// they have changed or moved.
class SurveyIndex {
public:
    SurveyIndex() = default;
    explicit SurveyIndex(std::span<const SurveyedPartition> surveys)
    {
        for (const SurveyedPartition& surveyed : surveys) {
            // If all replicas of a partition are absent, none was compared, and the partition is left out.
            const std::size_t comparedReplicas = surveyed.comparison.needs.size();
            for (std::size_t i = 0; i < comparedReplicas; ++i) {
                byReplica_.try_emplace({surveyed.partition.replicas[i].logDir, surveyed.partition.name}, &surveyed);
            }
        }
    }

    /// Returns null if the replica is in none of the surveys.
    const SurveyedPartition* find(const ReplicaKey& replica) const
    {
        const auto found = byReplica_.find(replica);
        return found == byReplica_.end() ? nullptr : found->second;
    }

private:
    std::map<ReplicaKey, const SurveyedPartition*> byReplica_;
};

/// What the check after a simulated repair is told about the state before it.
struct EarlierReading {
    /// The surveys before the repair. The runs and digests of unchanged segments are taken from them.
    SurveyIndex surveys = {};
    /// Whether all new batches are copies from the other replicas, so that they need not be compared with those.
    bool onlyCopied = false;
    /// For each replica, the base offsets of the segments of which the repair has changed a file.
    std::map<ReplicaKey, std::set<Offset>> changed = {};
    /// Of a replica with an entry here, the checks read only these segments. Of any other, all.
    std::map<ReplicaKey, std::set<Offset>> checked = {};
    bool checksActiveSegment = true; // even if `checked` omits it
};

} // namespace core
