#pragma once
// Makes the incidents of a merged report: each cause once, however many hosts and partitions have it, with its steps.

#include "core/cluster/cluster_report.h"
#include "core/cluster/host_steps.h"
#include "core/cluster/hosted_log_dirs.h"
#include "core/cluster/replica_repairs.h"

namespace core {

/// One cause with all its repeats, while the merge is collecting them.
struct MergedCause {
    CaseIncident incident;
    bool fromComparison = false; // otherwise a host has found it by itself
    /// By host, the index of the last finding that was kept for it.
    std::map<std::size_t, std::size_t> lastFindingOnHost = {};

    std::vector<Actions> procedures = {};
    std::set<std::size_t> hostsToRepair = {};
    std::size_t adviceCount = 0; // for how many partitions or hosts there is advice
    bool adviceIsCutOff = false; // a limit was reached
};

/// What the incidents of a report ask for, before it is put in order.
struct MergedWork {
    struct Advice {
        std::size_t incident = 0;
        Actions actions = {};
    };
    struct HostRepairs {
        RepairsOfHost repairs = {};
        std::vector<std::size_t> incidents = {};
    };
    std::vector<Advice> advice = {}; // in the order of the incidents; each has one for each host or partition
    std::map<std::size_t, HostRepairs> byHost = {};
    Actions resets = {}; // of the groups that a start leaves beyond the end of a log
};

/// The references to a MergedCause that this class returns stay valid until finish().
class MergedCauses {
public:
    /// Findings and incidents go into `report`, which must outlive this object.
    explicit MergedCauses(ClusterReport& report)
        : report_(report)
    {
    }

    /// Adds an incident, and returns the cause that it counts for.
    MergedCause& add(HostIncident incident, bool fromComparison);
    /// Does the same for an incident of the comparison, which refers to `findings`. Only the first `comparedCount` of
    /// those come from the comparison. The others are the hosts' own, which explain it but are not listed.
    MergedCause& addCompared(const std::vector<Finding>& findings, const Incident& incident, std::size_t comparedCount);

    /// Adds a finding that the merge has made about a whole host, with the catalogue's advice.
    MergedCause& addAboutHost(Finding finding, const HostedLogDir& logDir);

    /// Returns whether the cause may get advice for one more partition or host, of at most `limit`. If not, its steps
    /// tell the user to merge again for the rest.
    bool reserveAdvice(MergedCause& cause, std::size_t limit);
    void addProcedure(MergedCause& cause, Actions steps);
    /// Returns what `host` does about a partition, if a cause has it among its `hostsToRepair`.
    ReplicaRepair& repairOn(std::size_t host, const std::string& partition) { return repairs_[host][partition]; }

    /// Puts the incidents into the report, worst first.
    MergedWork finish() &&;

private:
    /// Incidents with the same key are repeats of one cause.
    struct Key {
        Severity severity = Severity::Info;
        ProblemHarm harm = ProblemHarm::Other;
        bool isQuestion = false;
        std::string id;
        std::string title;
        std::uint8_t fixVariant = 0;
        std::string loggedMessage; // all errors of a server log share one ID and title

        // NOLINTNEXTLINE(modernize-use-nullptr): it mistakes the 0 of the generated comparison for a pointer
        friend auto operator<=>(const Key&, const Key&) = default;
    };

    std::vector<MergedCause*> inReportOrder();
    void addRepairs(MergedCause& cause, MergedWork& work);
    void describeRepeats(MergedCause& cause) const;

    ClusterReport& report_;
    std::map<Key, MergedCause> causes_;
    std::map<std::size_t, RepairsOfHost> repairs_; // by host
    std::size_t procedureCount_ = 0;               // of all causes
};

} // namespace core
