#include "core/remedy/repair/planner/case_dir.h"

#include <algorithm>

namespace core {

std::size_t replicaIndexIn(const SurveyedPartition& surveyed, std::size_t logDir)
{
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    return static_cast<std::size_t>(std::ranges::find(replicas, logDir, &ReplicaState::logDir) - replicas.begin());
}

const ReplicaNeeds* needsAmongPeers(const Finding& finding, std::span<const SurveyedPartition> surveys)
{
    // The partition is "broker-1/orders-0" in a finding from a check, and "orders-0" after useNamesOfLogDirs().
    const std::string dir = lastName(finding.partition());
    for (const SurveyedPartition& surveyed : surveys) {
        const bool hasOtherReplicas = surveyed.files.size() > 1;
        if (!hasOtherReplicas || surveyed.partition.name != dir) {
            continue;
        }

        // The index is out of range in two situations. The survey can be that of another cluster's partition of the
        // same name, which has no replica in this log dir; the search then goes on. Or the replicas could not be
        // compared at all, which leaves `needs` empty.
        const std::size_t replica = replicaIndexIn(surveyed, finding.logDir);
        if (replica < surveyed.comparison.needs.size()) {
            return &surveyed.comparison.needs[replica];
        }
    }
    return nullptr;
}

} // namespace core
