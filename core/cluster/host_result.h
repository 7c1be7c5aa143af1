#pragma once
// The result of one host (the output of its `check --jsonl`), as the merge uses it. All strings are safe to print.

#include "core/cluster/packed_replicas.h"
#include "core/diagnosis/answer_types/start_permission.h"
#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/log_answers/recent_deletions.h"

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

/// What `seglens repair` can do about some findings from the host's own files.
struct OwnRepairs {
    std::set<std::string> ids = {};       // of the findings; empty if none has such a repair
    std::set<std::string> rootFiles = {}; // their files and folders that belong to no partition
    bool mustBeNamed = false;             // one is not automatic, and needs --finding
    Text loses = {};                      // by such a one
    bool salvages = false;                // one gives up batches, so the other replicas decide about it
    bool changesOwner = false;
    bool failsIfLossless = false; // the host has tried it, and only a command that may lose something helps

    void add(const OwnRepairs& other);
};

/// One cause that a host has found in one partition or log dir. Its texts are in English, as the result has them.
struct HostIncident {
    /// What the host's own steps would have done. The merge takes over no repair command, because the host chose it
    /// without seeing the other replicas.
    enum class Need : std::uint8_t {
        Nothing, // the steps were only advice, or there was no fix
        ByHand,  // advice that changes the files
        Repair,
        Unknown // the result does not tell
    };

    /// The cause, which carries the fix of the incident, and then the related problems. An incident has at least one.
    std::vector<Finding> findings = {};
    Severity severity = Severity::Info;
    WeighedHarm harm = {};
    bool isQuestion = false;
    std::string title = {}; // of the cause
    std::string path = {};  // of the file or directory of the cause

    // A result has these two only for the first of several like incidents, and one of Seglens 0.1 for none.
    Text consequence = {};
    std::vector<Text> why = {};

    Actions advice = {}; // finding_advice.h
    Need need = Need::Nothing;
    OwnRepairs repairs = {};
    std::shared_ptr<const AffectedRecords> affected = {}; // HostResult::affected, once the merge has the incident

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
    /// When it was checked. For a result before Seglens 0.9, the last time that its files show.
    std::optional<TimestampMs> time = {};
    bool isExport = false; // the file is the output of `records`, and no result
};

} // namespace core
