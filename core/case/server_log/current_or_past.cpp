// A healthy cluster logs errors too, above all while its nodes start and stop. So a message is current only if it still
// recurred while the broker was otherwise running. Each message is judged in three steps:
//
// 1. spanThatCounts() chooses the part of the run in which its lines count. That is from readiness to the shutdown, and
//    if other nodes can cause the message, only the last part in which none of them came or went.
// 2. recurrenceOf() measures how often and how long it was logged in that span, and whether it persists.
// 3. isCurrent() decides by the kind of message. A loss stays, whenever it was logged. A message that healthy clusters
//    log too must persist. Any other error must be recent, and must not have come only with a failover.
//
// The kind of a message is its `impact` and its `runEffect`. These values decide branches here:
//
//   impact     Problem      the ordinary error, such as a full disk
//              Unavailable, Writes, Replication: a partition has no leader, rejects writes, or has a lagging follower
//              Startup      can keep a broker from becoming ready, and names the cause: ZooKeeper is unreachable
//              Waiting      can do so too, but names no cause: the broker cannot register with the quorum
//              Wrapper      says that something failed, but not why: "Error while loading log dir"
//              Fallback     only the exception is known, such as NoSuchFileException; also every unknown error
//   runEffect  Transient    healthy clusters log it for a moment, such as NOT_LEADER_OR_FOLLOWER
//              Lasting      it is logged once and its effect stays, such as "Partition ... marked as failed"
//
// delaysStart() means Startup or Waiting, and isCatchAll() means Waiting, Wrapper or Fallback. In a log without
// timestamps every time is 0, so every line passes the tests for being recent.
//
// The limits for being recent are rules of thumb. The less a message says by itself, the later it must have come:
//
//   an ordinary error                    in the last hour of the log (isCurrent)
//   ... if the log would show a repeat   also in the last ten minutes of its span, unless it persists or is Lasting
//   a Transient one, with many lines     in the last ten minutes of the log (transientIsCurrent)
//   a Transient one, with few lines      in the last minute of its span

#include "core/case/server_log/current_or_past.h"

#include <algorithm>
#include <array>

#include "core/case/log_messages/message_rows.h"

namespace core {

namespace {

constexpr std::int64_t kLastMinuteMs = 60'000;
constexpr std::int64_t kLastTenMinutesMs = 600'000;
constexpr std::int64_t kLastHourMs = 3'600'000;

constexpr auto kSignsOfFailover =
    std::to_array<std::string_view>({"leader-changed", "session-lost", "follower-left-isr", "broker-unreachable",
                                     "quorum-without-leader", "standby-controller-asked", "controller-slow"});

/// Whether the line does not say what is wrong.
bool isVague(const LogMessage& message)
{
    return &message == &kUnknownError || message.impact == Impact::Wrapper;
}

/// Whether the absence of another node can cause the message.
bool dependsOnPeers(const LogMessage& message)
{
    const Impact impact = message.impact;
    const bool needsReplicas =
        impact == Impact::Unavailable || impact == Impact::Writes || impact == Impact::Replication;
    const bool needsCluster = needsReplicas || delaysStart(impact);
    return needsCluster || message.runEffect == RunEffect::Transient || isVague(message);
}

/// The log cleaner says only once that it has given up, and does not resume until the broker restarts.
bool stoppedCleaner(const LogMatch& match)
{
    return match.message->impact == Impact::Compaction || match.last.event == RunEvent::CleanerFailed;
}

/// Whether the message has been logged in several minutes, and had not stopped at the time `until`.
bool persistsUntil(const LogMessage& message, const Recurrence& seen, std::int64_t until)
{
    constexpr std::int64_t kFewestMinutes = 4;
    constexpr std::int64_t kFewestRetries = 4;
    constexpr std::int64_t kRetriesMs = 10'000;
    // KRaft logs a refused request only as INFO, and the client retries it. Seconds of that are enough.
    const bool isRetried =
        message.impact == Impact::Unavailable && seen.count >= kFewestRetries && seen.lastedMs() >= kRetriesMs;
    return (isRetried || seen.minutes >= kFewestMinutes) && seen.goesOnAt(until);
}

/// Whether the message informs and raises no alarm, so that one line of it is worth showing. A Deletion is intended, as
/// by retention, but it tells the user where records went. A known INFO line is only a note unless it persists.
bool isOnlyInformation(const LogMatch& match)
{
    const Impact impact = match.message->impact;
    const bool isKnownInfoLine = match.last.level == LogLevel::Info && !isVague(*match.message);
    return impact == Impact::Note || impact == Impact::Deletion || isKnownInfoLine;
}

} // namespace

void ClusterTimeline::add(const std::vector<BrokerRun>& runs, const std::vector<LogMatch>& matches)
{
    for (const BrokerRun& run : runs) {
        if (run.ready) {
            readies.push_back(*run.ready);
            joins.push_back(run.joined.value_or(*run.ready));
        }
        if (const std::optional<LogMoment> stop = run.orderlyStop()) {
            stops.push_back(*stop);
        }
    }
    for (const LogMatch& match : matches) {
        if (std::ranges::count(kSignsOfFailover, match.message->id) > 0) {
            failovers.insert(failovers.end(), match.bursts.begin(), match.bursts.end());
        }
    }
}

CurrentOrPast::CurrentOrPast(const BrokerRun& run, const LogMoment& end, const LogStory& story,
                             const ClusterTimeline& cluster)
    : run_(run)
    , cluster_(cluster)
    , end_(end)
    , ofBroker_(story.ofBroker)
    , excerpt_(story.excerpt)
    , running_{.from = run.ready.value_or(run.start), .to = run.orderlyStop().value_or(kEndOfTime)}
    , calm_(running_)
    , lastJoin_(run.joined.value_or(run.start))
{
    // The other nodes matter only to a broker that got past its startup, and only times relate their logs to its own.
    const bool gotPastStartup = !run.isStarting() && !run.failedInStartup;
    const bool hasTimestamps = end.time != 0;
    if (gotPastStartup && hasTimestamps) {
        findCalmSpan();
        findLastJoin();
    }
}

void CurrentOrPast::findCalmSpan()
{
    constexpr std::int64_t kSettlingMs = 5'000;
    constexpr std::int64_t kWholeShutdownMs = 120'000;

    // The calm begins a moment after the last other node has become ready.
    for (const LogMoment& ready : cluster_.readies) {
        if (ready > running_.from && ready.time <= endTimeOf(running_)) {
            calm_.from = std::max(calm_.from, LogMoment{.time = ready.time + kSettlingMs});
        }
    }

    // It ends where the cluster is shut down, which is when other nodes stop shortly before this one. If this one runs
    // on, their stop is an outage, and its errors count.
    for (const LogMoment& stop : cluster_.stops) {
        // A node that stopped before the last one became ready was only restarting, as in a rolling restart just before
        // the shutdown. Such a stop would end the calm before it begins. `calm_.from - kSettlingMs` is the time of that
        // last readiness. If no other node became ready, it is 5 seconds before this broker did.
        const bool isAfterLastReady = stop.time > calm_.from.time - kSettlingMs;
        // If this broker runs on, running_.to is kEndOfTime, and no stop is part of its shutdown.
        const bool isPartOfShutdown = stop.time >= running_.to.time - kWholeShutdownMs;
        if (isAfterLastReady && isPartOfShutdown) {
            calm_.to = std::min(calm_.to, stop);
        }
    }
}

void CurrentOrPast::findLastJoin()
{
    for (const LogMoment& join : cluster_.joins) {
        // If this node's log shows no registration, the timeline has its readiness instead. But the node has registered
        // earlier, and the election that this caused would fall outside a span that begins at readiness. So `lastJoin_`
        // stays at the start of the run.
        const bool isOwnReadiness = join == run_.ready;
        if (!isOwnReadiness && join.time <= endTimeOf(running_)) {
            lastJoin_ = std::max(lastJoin_, join);
        }
    }
}

LogSpan CurrentOrPast::spanThatCounts(const LogMatch& match) const
{
    const LogMessage& message = *match.message;
    const bool isLasting = message.runEffect == RunEffect::Lasting;

    // The controller tries to elect a leader again whenever a broker joins, so only its last attempt counts.
    if (isLasting && message.impact == Impact::Unavailable) {
        LogSpan span{.from = lastJoin_, .to = calm_.to};
        // When a whole cluster is shut down, partitions lose their leaders shortly before this node stops. `calm_.to`
        // only shows that if the other nodes' logs are in the case, so the last minute before a stop never counts. An
        // excerpt is spared, because someone has chosen its lines.
        if (run_.orderlyStop() && !excerpt_) {
            span.to = std::min(span.to, LogMoment{.time = running_.to.time - kLastMinuteMs});
        }
        return span;
    }

    // What is logged once and stays counts during the startup too.
    if (isLasting || stoppedCleaner(match)) {
        return {.from = run_.start, .to = running_.to};
    }
    return dependsOnPeers(message) ? calm_ : running_;
}

/// Whether an excerpt ends with a warning about waiting for another node, which then counts as persisting. An excerpt
/// is too short to show that the wait lasts, but it ends with the lines that worry its reader. That does not hold if
/// the process got a signal such as SIGTERM, or has failed: it is then no longer waiting.
bool CurrentOrPast::endsExcerpt(const LogMatch& match) const
{
    constexpr std::int64_t kLastMs = 30'000;
    if (!excerpt_ || run_.signal || run_.failed) {
        return false;
    }
    const bool warnsOfWaiting = delaysStart(match.message->impact) && match.last.level != LogLevel::Info;
    return warnsOfWaiting && match.last.at.time + kLastMs >= end_.time;
}

void CurrentOrPast::setRole(LogMatch& match) const
{
    const LogSpan span = spanThatCounts(match);
    const Counted counted{.seen = recurrenceOf(match.bursts, span), .until = endTimeOf(span)};
    match.persists = persistsUntil(*match.message, counted.seen, counted.until) || endsExcerpt(match);
    match.role = isCurrent(match, counted) ? MessageRole::Current : MessageRole::Past;
}

bool CurrentOrPast::isCurrent(const LogMatch& match, const Counted& counted) const
{
    const LogMessage& message = *match.message;
    const bool occursInSpan = counted.seen.count > 0;

    // Neither time nor a restart brings records back.
    if (message.impact == Impact::Loss) {
        return true;
    }
    if (stoppedCleaner(match)) {
        return occursInSpan;
    }
    // Later lines have shown the end of the trouble: every partition without a leader has got one, or a retry of the
    // startup has succeeded.
    if (match.over || run_.hasGotPast(match)) {
        return false;
    }
    if (message.runEffect == RunEffect::Transient) {
        return occursInSpan && transientIsCurrent(match, counted);
    }
    if (belongsToFailure(match) || isRoutineWaiting(match)) {
        return false;
    }

    // Everything else must be from this run and its last hour.
    const LogMoment& last = match.last.at;
    if (last < run_.start || last.time + kLastHourMs < end_.time) {
        return false;
    }
    // A line that is only information is current without recurring. A line about waiting for another node is excepted,
    // even as INFO: every start logs those before it is ready, so they must lie in the span.
    if (!delaysStart(message.impact) && isOnlyInformation(match)) {
        return true;
    }
    return occursInSpan && (!wouldShowRecurrence() || isStillRelevant(match, counted));
}

/// Judges a message that healthy clusters log too. Unless it persists, being current makes it only a note.
bool CurrentOrPast::transientIsCurrent(const LogMatch& match, const Counted& counted) const
{
    constexpr std::int64_t kMoreThanUsual = 10;
    constexpr std::int64_t kEpisodeMs = 5'000;
    // The story names the cause of a failed run. Beside that, what healthy clusters log too would only distract.
    if (run_.failed) {
        return false;
    }
    if (match.persists) {
        return true;
    }

    // A few lines are enough if they came one by one until the end of the span. This is for a Problem such as a commit
    // that times out. Leader changes and the other impacts, such as a shrinking ISR, are left out: the restart of any
    // other broker brings a few of those.
    const Recurrence& seen = counted.seen;
    const bool isProblem = match.message->impact == Impact::Problem && match.message != &logMessage("leader-changed");
    const bool cameOneByOne = seen.count > 2 && seen.lastedMs() >= kEpisodeMs;
    if (isProblem && cameOneByOne && seen.last + kLastMinuteMs >= counted.until) {
        return true;
    }

    // Otherwise it takes many lines from the last minutes of the log, of a broker that still runs. If the run never
    // logs that it is ready, the user has probably cut the text out for these very lines, so one is enough. That holds
    // for a text of any length, whereas `excerpt_` is true only for a short one.
    const bool areMany = !run_.ready || seen.count >= kMoreThanUsual;
    // A process can survive a failed log directory. But like a failed run, that has a cause of its own to report.
    const bool stillRuns = !run_.orderlyStop() && !run_.dirFailed;
    return areMany && stillRuns && seen.last + kLastTenMinutesMs >= end_.time;
}

/// Whether the message is one of the lines of a run's failure. The story names one cause for that, and the rest follows
/// from it.
bool CurrentOrPast::belongsToFailure(const LogMatch& match) const
{
    const std::optional<LogMoment> failure = run_.firstFailure();
    if (!failure) {
        return false;
    }
    const bool endedRun = match.ending && run_.contains(match.ending->at);
    const bool isAftermath = isCatchAll(match.message->impact) && match.last.at >= *failure;
    // A message about waiting for another node is never a problem of its own here, whenever it was logged. Either it is
    // then chosen as the cause of the failed start, or the wait was not what ended the run.
    return endedRun || isAftermath || delaysStart(match.message->impact);
}

/// Whether the message is an INFO or WARN line about waiting for another node, as every start has some. If it persists,
/// it counts where it names its cause (Startup, as opposed to Waiting), or in an excerpt.
bool CurrentOrPast::isRoutineWaiting(const LogMatch& match) const
{
    const Impact impact = match.message->impact;
    if (!delaysStart(impact) || mayBeErrorLevel(match.last.level)) {
        return false;
    }
    const bool counts = match.persists && (impact == Impact::Startup || excerpt_);
    return !counts;
}

/// Whether an error that lasts would be in this log again, so that its silence means that it is over. That takes the
/// whole log, with times, of a broker that ran on. `ofBroker_` is false for the log of a client or another program.
bool CurrentOrPast::wouldShowRecurrence() const
{
    const bool isWholeLog = ofBroker_ && !excerpt_;
    const bool hasTimestamps = end_.time != 0;
    return isWholeLog && hasTimestamps && !run_.firstFailure();
}

/// Judges an error in a log that would show its recurrence. Recency is measured up to `counted.until`, where the span
/// ends, because lines after that, such as those of the shutdown, were not counted either.
bool CurrentOrPast::isStillRelevant(const LogMatch& match, const Counted& counted) const
{
    constexpr std::int64_t kFewestRepeats = 3;
    constexpr std::int64_t kLongBurstMs = 10'000;
    if (match.persists) {
        return true;
    }

    const LogMessage& message = *match.message;
    const Recurrence& seen = counted.seen;
    const bool isLongBurst = seen.count >= kFewestRepeats && seen.lastedMs() >= kLongBurstMs;
    const bool recurs = seen.bursts >= kFewestRepeats || isLongBurst;
    const bool cameWithFailover = dependsOnPeers(message) && endedInFailover(seen);

    // A lasting effect needs no repeats. But a change of leader interrupts work with a vague error, and begins it anew.
    if (message.runEffect == RunEffect::Lasting) {
        return !(cameWithFailover && isVague(message));
    }

    // An error that does not say what is wrong must go on, or be the last line.
    if (isVague(message)) {
        const bool isLastLine = seen.last == end_.time;
        return !cameWithFailover && (isLastLine || (recurs && seen.goesOnAt(counted.until)));
    }

    // An error from the last minutes has had no time to recur, so it counts unless a failover explains it.
    const bool isFromLastMinutes = seen.last + kLastTenMinutesMs >= counted.until;
    return isFromLastMinutes && (recurs || !cameWithFailover);
}

/// Whether the last occurrence lies within seconds of a failover, in the log of any node, since this one became ready.
bool CurrentOrPast::endedInFailover(const Recurrence& seen) const
{
    constexpr std::int64_t kNearMs = 10'000;
    return std::ranges::any_of(cluster_.failovers, [&](const LogBurst& failover) {
        const bool isNear = failover.first.time - kNearMs <= seen.last && seen.last <= failover.last.time + kNearMs;
        return isNear && failover.last >= running_.from;
    });
}

} // namespace core
