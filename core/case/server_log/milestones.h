#pragma once
// Keeps the lines of one log that say when its broker started, stopped, failed or truncated a log, and those that show
// its time zone.

#include "core/case/log_messages/match_entry.h"
#include "core/case/server_log/logged_entry.h"

namespace core {

class MilestoneReader {
public:
    /// Takes each entry, with what it means for the run in `found.event`. `truncates` is about one partition.
    void takeEntry(const LoggedEntry& entry, const EntryMatch& found, bool truncates);
    /// The entry has been dealt with. Takes its text away, which spares a copy of every line. `hasNamedNode` says that
    /// a line so far has named its broker, which those of Kafka's tools in the same log do not.
    void keepAsLast(LoggedEntry& entry, RunEvent event, bool hasNamedNode);
    void finishInto(LogDigest& digest);

private:
    void addLastLine(LogMilestone::Kind kind);
    void takeClock(const LoggedEntry& entry);

    std::deque<LogMilestone> ofRuns_; // the latest, like the next two
    std::deque<LogMilestone> truncations_;
    std::deque<LoggedZone> zones_;
    LoggedEntry last_;
    bool isEnding_ = false; // the run has logged its stop or its failure
};

} // namespace core
