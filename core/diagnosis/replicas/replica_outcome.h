#pragma once
// Keeps the findings about one replica's own files from claiming more than the comparison of all replicas shows. The
// check of a single partition dir calls missing offsets a loss, but they are none if another replica has them.

#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// What becomes of the records that one replica lacks, according to the worst of its findings from reportReplicas().
/// Such a finding is called `compared` here, and one from the check of the replica's own files is called `local`.
/// explains() and cap() may only be called after add(). The callers create an outcome with its first finding.
class ReplicaOutcome {
public:
    /// Tells whether the finding says how the records come back: by fetching, or by a restore. Only those are added.
    static bool isStatedBy(const Finding& compared);
    void add(const Finding& compared);

    /// Tells whether the local finding describes the same damage, by the catalogue row of the worst compared finding.
    bool explains(const Finding& local) const;
    /// Lowers the severity of a local finding to that of the outcome, and drops its cost, where the outcome disproves
    /// them.
    void cap(Finding& local) const;

private:
    Severity worstSeverity_ = Severity::Info;
    std::string worstId_;    // empty until a finding is added
    bool refetched_ = false; // the replica cannot be elected, and fetches what it lacks from the leader
};

} // namespace core
