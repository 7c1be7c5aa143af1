#pragma once
// Records the starts, stops and failures of a broker, and the lives of its partitions, while its log is read.

#include "core/case/log_messages/match_entry.h"
#include "core/case/server_log/logged_entry.h"

namespace core {

/// Returns what an entry means for the run, given the event whose words it `matched`. Its level and its stack trace can
/// overrule those words.
RunEvent eventInContext(RunEvent matched, const LoggedEntry& entry, const LogDigest& digest);

/// Fills `events` and `partitionEvents` of a digest, and knows where the current run stands.
class RunTracker {
public:
    /// Records an event of the run.
    void takeEvent(RunEvent event, const LoggedEntry& entry, LogDigest& digest);
    /// Records an event of one partition, and returns what it means for the run.
    RunEvent takePartitionEvent(const EntryMatch& found, const LoggedEntry& entry, LogDigest& digest) const;

    /// Returns the last entry that could begin a run. Its line is 0 if the log has shown no start.
    const LogMoment& lastStart() const { return lastStart_; }
    /// Returns where the broker last started, joined its cluster, became ready, began to stop or failed.
    const LogMoment& phaseBegan() const { return phaseBegan_; }

private:
    RunEvent takeClusterId(const LoggedEntry& entry, LogDigest& digest);

    LogMoment lastStart_;
    LogMoment phaseBegan_;
    std::string clusterId_;       // as last printed
    std::string servedClusterId_; // of the last run that became ready
};

} // namespace core
