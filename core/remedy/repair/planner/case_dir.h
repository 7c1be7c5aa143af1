#pragma once
// How the planner names a directory that it repairs, and how it gets there from a finding or from a survey. A survey
// (SurveyedPartition) is the result of reading and comparing the replicas of one partition.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"

namespace core {

/// A replica in one of the log dirs of a case, or the root of that log dir with its checkpoints and meta.properties.
struct CaseDir {
    std::size_t logDir = 0; // an index into Case::logDirs()
    std::string name = {};  // "orders-0"; empty for the root

    static CaseDir rootOf(std::size_t logDir) { return {logDir, {}}; }
    /// A finding about one line of a checkpoint belongs to the partition of that line.
    static CaseDir of(const Finding& finding) { return {finding.logDir, finding.partition()}; }

    bool isLogDirRoot() const { return name.empty(); }
    /// The key under which surveys and accounts are found.
    ReplicaKey key() const { return {logDir, name}; }

    // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
    friend auto operator<=>(const CaseDir&, const CaseDir&) = default;
};

/// Returns the index of this log dir's replica in the survey, or the number of replicas if it has none there.
std::size_t replicaIndexIn(const SurveyedPartition& surveyed, std::size_t logDir);

/// Returns what the finding's replica needs from the others. Null unless it was surveyed with at least one other.
const ReplicaNeeds* needsAmongPeers(const Finding& finding, std::span<const SurveyedPartition> surveys);

} // namespace core
