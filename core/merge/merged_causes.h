#pragma once
// Makes the incidents of a merged report: each cause once, however many hosts and partitions have it, with its steps.

#include "core/merge/cluster_report.h"
#include "core/merge/host_check.h"

namespace core {

/// One cause with all its repeats, while the merge is collecting them.
struct MergedCause {
    CaseIncident incident;
    bool fromComparison = false; // otherwise a host has found it by itself
    /// By host, the index of the last finding that was kept for it.
    std::map<std::size_t, std::size_t> lastFindingOnHost = {};

    std::vector<HostProcedure> procedures = {};
    std::set<std::size_t> hostsToCheck = {}; // a new check on each of these gives further steps
    std::size_t adviceCount = 0;             // for how many partitions or hosts there is advice
    bool adviceIsCutOff = false;             // a limit was reached
};

/// What the new check on a host needs in order to decide about a partition.
struct CheckNeeds {
    bool otherReplicas = false;
    bool stoppedBroker = false;
    bool needsNoRepair = false; // the check need not look at the partition, but may come across it
};

/// The references to a MergedCause that this class returns stay valid until finish().
class MergedCauses {
public:
    /// Findings and incidents go into `report`. Both arguments must outlive this object.
    MergedCauses(ClusterReport& report, const HostedLogDirs& logDirs)
        : report_(report)
        , logDirs_(logDirs)
    {
    }

    /// Adds an incident that a host has found, and returns the cause that it counts for.
    MergedCause& addLocal(HostIncident incident);
    /// Does the same for an incident of the comparison, which refers to `findings`. Only the first `comparedCount` of
    /// those come from the comparison. The others are the hosts' own, which explain it but are not listed.
    MergedCause& addCompared(const std::vector<Finding>& findings, const Incident& incident, std::size_t comparedCount);

    /// Returns whether the cause may get advice for one more partition or host, of at most `limit`. If not, its steps
    /// tell the user to merge again for the rest.
    bool reserveAdvice(MergedCause& cause, std::size_t limit);
    void addProcedure(MergedCause& cause, HostProcedure steps);
    /// Notes that a check on `host`, if it gets one, must cover `partition`.
    void noteTrouble(std::size_t host, const std::string& partition, CheckNeeds needs);

    /// Puts the incidents, worst first, and the ordered steps into the report.
    void finish() &&;

private:
    /// Incidents with the same key are repeats of one cause.
    struct Key {
        Severity severity = Severity::Info;
        std::string id;
        std::string title;
        std::uint8_t fixVariant = 0;

        // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
        friend auto operator<=>(const Key&, const Key&) = default;
    };

    MergedCause& add(HostIncident incident, bool fromComparison);
    std::vector<MergedCause*> inReportOrder();
    void addChecks(MergedCause& cause);
    void describeRepeats(MergedCause& cause) const;

    ClusterReport& report_;
    const HostedLogDirs& logDirs_;
    std::map<Key, MergedCause> causes_;
    std::map<std::size_t, HostTrouble> troubles_; // by host
    std::map<std::size_t, HostProcedure> checks_; // by host
    std::set<std::size_t> stoppedHosts_;          // the hosts whose broker some step stops
    std::size_t procedureCount_ = 0;              // of all causes
};

} // namespace core
