#pragma once
// The figures of a loss (core/offsets/loss_figures.h) for `preview`. A predicted startup shows only what one broker
// truncates. What is missing already, and what an election discards, take a check of the logs. That check also finds
// the problems that a prediction does not show, which `preview` must not seem to deny.

#include <set>
#include <tuple>

#include "core/health/assessment.h"
#include "core/offsets/affected_records.h"

namespace app {

/// One partition directory of the case.
struct PreviewedReplica {
    std::size_t logDir = 0; // an index of Case::logDirs()
    std::string partition;  // "orders-0"
    friend bool operator<(const PreviewedReplica& a, const PreviewedReplica& b)
    {
        return std::tie(a.logDir, a.partition) < std::tie(b.logDir, b.partition);
    }
};

class PreviewLoss {
public:
    /// Takes the prediction for one replica. `logDir` has the files on which it was made.
    void add(const core::Directory& logDir, const core::PartitionStart& partition, const core::RunContext& context);

    /// Notes that the startup loads this replica, and discards nothing of it.
    void addUnharmed(PreviewedReplica replica) { unharmed_.insert(std::move(replica)); }

    /// Has the partition read at any size. A repair that has refused a bad copy leaves damage which no startup meets.
    void expectRepaired(std::string partition) { repaired_.insert(std::move(partition)); }

    /// Call it once, after all replicas are added. `isAsOnDisk` is false if the prediction assumed other files than
    /// those of the case. Error: Cancelled.
    core::Status count(const core::Case& subject, bool isAsOnDisk, const core::RunContext& context);

    const core::StartPermission& permission() const { return permission_; }
    const core::AffectedRecords& affected() const { return affected_; }
    /// Whether the replica lacks records that the figures count as lost, or has records that an election discards.
    bool concerns(const PreviewedReplica& replica) const { return concerned_.contains(replica); }
    /// Whether the check has found a problem in the replica itself. An election also costs intact replicas records.
    bool hasProblem(const PreviewedReplica& replica) const { return withProblem_.contains(replica); }
    /// Otherwise the figures have only what the predictions discard.
    bool hasReadLogs() const { return hasReadLogs_; }
    bool isCluster() const { return isCluster_; }
    /// Whether the figures only hold after a crash, because copying a running broker can leave the same files.
    bool assumesCrash() const { return assumesCrash_; }

    /// The title of the worst problem that the check has found. Empty if there is none.
    const core::Text& worstProblem() const { return worstProblem_; }
    /// The title of a failure in a server log that has stopped a broker. Empty if there is none.
    const core::Text& loggedFailure() const { return loggedFailure_; }

private:
    void findConcernedReplicas(const core::Assessment& assessment);

    std::vector<core::StartupDiscard> discards_;
    std::uint64_t logBytes_ = 0;
    std::size_t replicas_ = 0;
    std::set<PreviewedReplica> unharmed_;
    std::set<std::string> repaired_;
    core::StartPermission permission_;
    core::AffectedRecords affected_;
    std::set<PreviewedReplica> concerned_;
    std::set<PreviewedReplica> withProblem_;
    bool hasReadLogs_ = false;
    bool isCluster_ = false;
    bool assumesCrash_ = false;
    core::Text worstProblem_;
    core::Text loggedFailure_;
};

} // namespace app
