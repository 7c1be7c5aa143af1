#pragma once
// What is known from the assessment before a rehearsed repair, so that the next one reads only what has changed.

#include <map>
#include <set>
#include <span>

#include "core/health/replicas/replica_survey.h"

namespace core {

/// A log dir of the case, and a partition dir in it.
using ReplicaKey = std::pair<std::size_t, std::string>;

/// Finds the survey that a replica is part of. It points into `surveys`, and is void once they change.
class SurveyIndex {
public:
    SurveyIndex() = default;
    explicit SurveyIndex(std::span<const SurveyedPartition> surveys)
    {
        for (const SurveyedPartition& each : surveys) {
            for (std::size_t i = 0; i < each.comparison.needs.size(); ++i) {
                byReplica_.try_emplace({each.partition.replicas[i].logDir, each.partition.name}, &each);
            }
        }
    }

    /// Null if there is none.
    const SurveyedPartition* find(const ReplicaKey& replica) const
    {
        const auto found = byReplica_.find(replica);
        return found == byReplica_.end() ? nullptr : found->second;
    }

private:
    std::map<ReplicaKey, const SurveyedPartition*> byReplica_;
};

struct EarlierReading {
    SurveyIndex surveys = {};
    bool onlyCopied = false; // all new batches are copies from the other replicas
    /// The base offsets of the segments of which a file has changed.
    std::map<ReplicaKey, std::set<Offset>> changed = {};
    /// Of these replicas, the checks read only these segments and the active one.
    std::map<ReplicaKey, std::set<Offset>> checked = {};
};

} // namespace core
