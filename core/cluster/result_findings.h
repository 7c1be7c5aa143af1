#pragma once
// Reads the findings of one result, and groups them into the host's incidents.

#include <map>

#include "core/cluster/finding_advice.h"
#include "core/cluster/host_result.h"
#include "core/cluster/untrusted_json.h"

namespace core {

/// Takes the findings in the order of the result, and then its member `incidents`.
class ResultFindings {
public:
    /// Counts a finding that describes a normal state. It is not kept, but has a position in the result.
    void skipHarmless() { ++listed_; }
    /// Keeps a finding. The caller has validated its severity.
    void add(const JsonNode& json, Severity severity);
    /// Returns how many findings are kept.
    std::size_t size() const { return findings_.size(); }

    /// Takes the title, the reasons and the steps from one element of `incidents`.
    void addIncidentTexts(const JsonNode& incident);

    /// Returns the sentence in which the host says that it has not seen the other replicas, or the empty string.
    const std::string& sentenceOnUnseenReplicas() const { return sentenceOnUnseenReplicas_; }

    /// Returns the incidents, without the routine ones. `summary` and `worstFindingId` are from the host's verdict.
    /// `listsCommits` is false for a result that is too old to have LogDirInfo::groups.
    std::vector<HostIncident> intoIncidents(const HostSummary& summary, const std::string& worstFindingId,
                                            bool listsCommits) &&;

private:
    void takeHarm(const JsonNode& incident, std::size_t cause);
    std::uint32_t numberOfLogDir(const std::string& path);
    Actions adviceOn(const Incident& incident, bool listsCommits) const;

    std::vector<Finding> findings_;
    std::vector<std::optional<Finding>> advised_; // by finding, from withOwnAdvice()
    std::map<std::size_t, WorkOfHost> workOfCause_;
    /// For each finding, the incident that it would be the cause of, still without findings.
    std::vector<HostIncident> incidentOfCause_;
    std::int64_t listed_ = 0;                             // the findings so far, harmless ones included
    std::map<std::int64_t, std::size_t> indexAtPosition_; // from a position among those to the index in findings_
    std::map<std::string, std::size_t> logDirNumbers_;    // by path
    std::string sentenceOnUnseenReplicas_;
};

} // namespace core
