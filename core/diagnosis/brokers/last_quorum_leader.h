#pragma once
// A KRaft voter that hears from another that it is the leader itself, and does not remember that election, ends with an
// IllegalStateException. That happens to the last leader of a stopped quorum after it got a new disk or an old backup.
// It is safe once the other voters have elected a new leader.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// The last election that a node knows of, as in its quorum-state file.
struct KnownElection {
    std::int32_t leader = -1; // -1: the election was still open
    std::int32_t epoch = -1;  // -1: the node has no such file

    /// Whether `node` won this election, and its own last election is an earlier one.
    bool isForgottenBy(std::int32_t node, const KnownElection& own) const
    {
        return leader == node && epoch > own.epoch;
    }
};

/// Returns the log dir that should have the broker's metadata log, if the comparison of the replicas misses that log.
/// Without such a finding, the log may only not have been collected.
std::optional<std::size_t> logDirThatLostMetadataLog(const Broker& broker, std::span<const Finding> found);

/// Returns what the broker remembers, if it is a voter of a quorum that can elect a leader without it. Returns nothing
/// if its metadata log is not in the case, or if the file cannot be read.
std::optional<KnownElection> lastElectionOfVoter(const Case& subject, const Broker& broker);

/// Returns the finding about a node that has forgotten the election that it won. `own` is what it remembers.
Finding forgottenElectionFinding(std::int32_t node, const KnownElection& own);

/// Reports each stopped voter that must start after the others. `found` are the other findings of the case.
std::vector<Finding> checkLastQuorumLeader(const Case& subject, std::span<const Finding> found);

} // namespace core
