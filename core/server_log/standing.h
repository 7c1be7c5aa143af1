#pragma once
// Which messages of a run are current, and which are history. A message is current only if it still recurred while the
// broker was otherwise running: after its startup, before its shutdown, and, if other brokers can cause it, not while
// one of them was restarting. A loss stays, whenever it was logged. What ended a run is decided by the story, and what
// the files confirm or explain by the check.

#include "core/server_log/broker_run.h"
#include "core/server_log/log_story.h"

namespace core {

inline bool delaysStart(const LogMessage& message)
{
    return message.impact == Impact::Startup || message.impact == Impact::Waiting;
}

/// What the logs of all nodes say about their comings and goings.
struct ClusterCourse {
    std::vector<LogMoment> joins = {};    // a node registered, or became ready if its log does not say when
    std::vector<LogMoment> readies = {};  // a node became ready
    std::vector<LogMoment> stops = {};    // a node began to shut down
    std::vector<LogBurst> failovers = {}; // leaders moved, or nodes lost touch

    void add(const std::vector<BrokerRun>& runs, const std::vector<LogMatch>& matches);
};

class StandingJudge {
public:
    /// `end` is that of the broker's logs.
    StandingJudge(const BrokerRun& run, const LogMoment& end, const LogStory& story, const ClusterCourse& cluster);

    /// Sets `persists`, and `standing` to Current or Past.
    void judge(LogMatch& match) const;

private:
    std::int64_t endOf(const LogSpan& span) const { return std::min(span.to, end_).time; }
    LogSpan spanOf(const LogMatch& match) const;
    bool endsExcerpt(const LogMatch& match) const;
    bool isInFailover(const Recurrence& seen) const;
    bool standsOut(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const;
    bool stillRecurs(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const;
    bool isCurrent(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const;

    const BrokerRun& run_;
    const ClusterCourse& cluster_;
    LogMoment end_;
    bool excerpt_;
    bool showsRecurrence_; // an error that lasts would be in this log again
    LogSpan running_;      // from readiness to the shutdown
    LogSpan calm_;         // the last part of that in which no other node came or went
    LogMoment lastJoin_;   // of any node
};

} // namespace core
