#pragma once
// Reads the output of `check --jsonl` back. It comes from another machine, so nothing in it is trusted; all strings
// here are safe to print.

#include "core/merge/packed_replicas.h"

namespace core {

struct HostSummary {
    enum class Status : std::uint8_t { NotChecked, Partial, Checked };
    std::string name = {};
    Status status = Status::NotChecked;
    std::string reason = {}; // unless Checked
    // From the host's own verdict:
    std::optional<Severity> severity = {};
    std::string sentence = {};
    std::string startup = {};
    std::string action = {};
    std::vector<std::string> notes = {};
    bool unsettled = false; // it has read everything, and one of the notes is an open question
};

/// One cause in one place. Its texts are in English, as the result has stored them.
struct HostIncident {
    std::vector<Finding> findings = {}; // the cause, with the fix of the incident, and then the related problems
    Severity severity = Severity::Info;
    std::string title = {}; // of the cause
    std::string place = {};
    // A host tells these only of the first of its repeats, and Seglens 0.1 of none.
    Text consequence = {};
    std::vector<Text> why = {};
    std::vector<Step> advice = {}; // its steps, if they are nothing else
    /// What its steps need of the host. The merge takes over no repair: the host chose it without the other replicas.
    enum class Need : std::uint8_t { Nothing, Check, Stop };
    Need need = Need::Nothing;
};

struct ResultLogDir {
    LogDirReplicas shared = {}; // without its replicas
    PackedReplicas replicas = {};
};

struct HostResult {
    HostSummary summary = {};
    std::vector<HostIncident> incidents = {}; // also those of a truncated result
    std::vector<ResultLogDir> logDirs = {};
};

HostResult readHostResult(const FileContent& content, const RunContext& context);

} // namespace core
