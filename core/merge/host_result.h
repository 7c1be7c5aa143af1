#pragma once
// The result of one host (the output of its `check --jsonl`), as the merge uses it. All strings are safe to print.

#include "core/health/assessment.h"
#include "core/health/follow_up/follow_up.h"
#include "core/health/log_answers/recent_deletions.h"
#include "core/health/model/start_permission.h"
#include "core/merge/packed_replicas.h"

namespace core {

/// How completely a host was checked, and its own verdict.
struct HostSummary {
    enum class Status : std::uint8_t {
        NotChecked, // the result is missing, truncated or invalid
        Partial,    // the check ended, but did not read everything
        Checked,
    };
    std::string name = {}; // from the name of the result file, escaped
    Status status = Status::NotChecked;
    std::string reason = {}; // why the status is not Checked

    // From the host's verdict, in English:
    std::optional<Severity> severity = {};
    std::string sentence = {};
    std::string startup = {}; // what the next startup will do
    std::string action = {};
    std::vector<std::string> notes = {}; // what was not checked
    bool unsettled = false;              // the host has read everything, but one of the notes is an open question

    StartPermission startPermission = {}; // by the host's own files; empty in a result before Seglens 0.7
};

/// One cause that a host has found in one partition or log dir. Its texts are in English, as the result has them.
struct HostIncident {
    /// What the host's own steps would have done. The merge takes over no repair, because the host chose it without
    /// seeing the other replicas. It sends the user to a new check on that host instead.
    enum class Need : std::uint8_t {
        Nothing, // the steps were only advice, or there was no fix
        Check,
        StopAndCheck, // the broker must also be stopped
    };

    /// The cause, which carries the fix of the incident, and then the related problems. An incident has at least one.
    std::vector<Finding> findings = {};
    Severity severity = Severity::Info;
    std::string title = {}; // of the cause
    std::string path = {};  // of the file or directory of the cause

    // A result has these three only for the first of several like incidents, and one of Seglens 0.1 for none.
    Text consequence = {};
    std::vector<Text> why = {};
    std::vector<Step> advice = {}; // the host's steps, if all of them are advice

    Need need = Need::Nothing;

    const Finding& cause() const { return findings.front(); }
};

/// All that is kept of one result.
struct HostResult {
    HostSummary summary = {};
    std::vector<HostIncident> incidents = {}; // also those of a truncated result
    std::vector<PackedLogDir> logDirs = {};
    std::vector<RecentDeletion> deletions = {};
    FollowUps followUps = {};
    AffectedRecords affected = {}; // by the host's own files
};

} // namespace core
