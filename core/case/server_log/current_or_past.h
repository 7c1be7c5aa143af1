#pragma once
// Decides which messages of a run are current, and which are past. Which one ended a run is decided afterwards
// (run_failures.h), and what the data files confirm or refute is decided by the check.

#include "core/case/server_log/broker_run.h"
#include "core/case/server_log/log_story.h"

namespace core {

/// When the nodes of a cluster came and went, according to the logs of all of them.
struct ClusterTimeline {
    std::vector<LogMoment> joins = {};    // a node registered, or became ready if its log does not say when
    std::vector<LogMoment> readies = {};  // a node became ready
    std::vector<LogMoment> stops = {};    // a node began to shut down
    std::vector<LogBurst> failovers = {}; // leaders moved, or nodes lost touch

    /// Adds the runs and the messages of one node.
    void add(const std::vector<BrokerRun>& runs, const std::vector<LogMatch>& matches);
};

/// Judges the messages of one broker by one of its runs. The run and the timeline must outlive it.
class CurrentOrPast {
public:
    /// `end` is the last line of the broker's logs.
    CurrentOrPast(const BrokerRun& run, const LogMoment& end, const LogStory& story, const ClusterTimeline& cluster);

    /// Sets `persists`, and sets `role` to Current or Past.
    void setRole(LogMatch& match) const;

private:
    /// The occurrences of a message within the part of the run that counts for it.
    struct Counted {
        Recurrence seen;
        std::int64_t until; // the time at which that part or the log ends
    };

    void findCalmSpan();
    void findLastJoin();
    std::int64_t endTimeOf(const LogSpan& span) const { return std::min(span.to, end_).time; }
    LogSpan spanThatCounts(const LogMatch& match) const;
    bool endsExcerpt(const LogMatch& match) const;

    bool isCurrent(const LogMatch& match, const Counted& counted) const;
    bool transientIsCurrent(const LogMatch& match, const Counted& counted) const;
    bool belongsToFailure(const LogMatch& match) const;
    bool isRoutineWaiting(const LogMatch& match) const;
    bool wouldShowRecurrence() const;
    bool isStillRelevant(const LogMatch& match, const Counted& counted) const;
    bool endedInFailover(const Recurrence& seen) const;

    const BrokerRun& run_;
    const ClusterTimeline& cluster_;
    LogMoment end_;
    bool ofBroker_;
    bool excerpt_;
    LogSpan running_;    // from readiness to the shutdown
    LogSpan calm_;       // the last part of that in which no other node came or went
    LogMoment lastJoin_; // of any node
};

} // namespace core
