#include "core/server_log/standing.h"

#include <algorithm>
#include <array>

#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

constexpr std::int64_t kLastMinuteMs = 60'000;
constexpr std::int64_t kLastTenMinutesMs = 600'000;
constexpr std::int64_t kLastHourMs = 3'600'000;

constexpr auto kSignsOfFailover =
    std::to_array<std::string_view>({"leader-changed", "session-lost", "follower-left-isr", "broker-unreachable",
                                     "quorum-without-leader", "controller-slow"});

/// The line does not say what is wrong.
bool isVague(const LogMessage& message)
{
    return &message == &kUnknownError || message.impact == Impact::Wrapper;
}

/// The absence of another node can cause it.
bool dependsOnPeers(const LogMessage& message)
{
    const Impact impact = message.impact;
    return message.course == Course::Transient || isVague(message) || delaysStart(message) ||
           impact == Impact::Unavailable || impact == Impact::Writes || impact == Impact::Replication;
}

bool persistsUntil(const LogMessage& message, const Recurrence& seen, std::int64_t end)
{
    constexpr std::int64_t kFewest = 4;
    constexpr std::int64_t kRetriesMs = 10'000;
    // KRaft logs a refused request as INFO, and the client retries it.
    const bool retried =
        message.impact == Impact::Unavailable && seen.count >= kFewest && seen.lastedMs() >= kRetriesMs;
    return (retried || seen.minutes >= kFewest) && seen.goesOnAt(end);
}

} // namespace

void ClusterCourse::add(const std::vector<BrokerRun>& runs, const std::vector<LogMatch>& matches)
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

StandingJudge::StandingJudge(const BrokerRun& run, const LogMoment& end, const LogStory& story,
                             const ClusterCourse& cluster)
    : run_(run)
    , cluster_(cluster)
    , end_(end)
    , excerpt_(story.excerpt)
    , showsRecurrence_(story.ofBroker && !story.excerpt && end.time != 0 && !run.failed && !run.dirFailed)
    , running_{run.ready.value_or(run.start), run.orderlyStop().value_or(kEndOfTime)}
    , calm_(running_)
    , lastJoin_(run.joined.value_or(run.start))
{
    constexpr std::int64_t kSettlingMs = 5'000;
    constexpr std::int64_t kWholeShutdownMs = 120'000;
    if (run.isStarting() || run.failedInStartup || end.time == 0) {
        return;
    }
    const std::int64_t last = endOf(running_);
    for (const LogMoment& ready : cluster.readies) {
        if (ready > running_.from && ready.time <= last) {
            calm_.from = std::max(calm_.from, {ready.time + kSettlingMs});
        }
    }
    for (const LogMoment& join : cluster.joins) {
        if (join != run.ready && join.time <= last) {
            lastJoin_ = std::max(lastJoin_, join);
        }
    }
    // Nodes that stop shortly before this one are the shutdown of the cluster. If it runs on, they are an outage.
    for (const LogMoment& stop : cluster.stops) {
        if (stop.time > calm_.from.time - kSettlingMs && stop.time >= running_.to.time - kWholeShutdownMs) {
            calm_.to = std::min(calm_.to, stop);
        }
    }
}

LogSpan StandingJudge::spanOf(const LogMatch& match) const
{
    const LogMessage& message = *match.message;
    if (message.course == Course::Lasting && message.impact == Impact::Unavailable) {
        // The controller tries again whenever a broker joins. Without the logs of the others, an outage in the last
        // minute before a stop is taken for their shutdown.
        const bool stops = run_.orderlyStop() && !excerpt_;
        return {lastJoin_, stops ? std::min(calm_.to, {running_.to.time - kLastMinuteMs}) : calm_.to};
    }
    if (message.course == Course::Lasting || message.impact == Impact::Compaction ||
        match.last.event == RunEvent::CleanerFailed) {
        return {run_.start, running_.to};
    }
    return dependsOnPeers(message) ? calm_ : running_;
}

/// An excerpt cannot show that a failure to connect lasts, but it ends with the lines that worry its reader.
bool StandingJudge::endsExcerpt(const LogMatch& match) const
{
    constexpr std::int64_t kLastMs = 30'000;
    return excerpt_ && delaysStart(*match.message) && match.last.level >= LogLevel::Warn && !run_.signal &&
           !run_.failed && match.last.at.time + kLastMs >= end_.time;
}

bool StandingJudge::isInFailover(const Recurrence& seen) const
{
    constexpr std::int64_t kNearMs = 10'000;
    return std::ranges::any_of(cluster_.failovers, [&](const LogBurst& each) {
        return each.last >= running_.from && each.first.time - kNearMs <= seen.last &&
               seen.last <= each.last.time + kNearMs;
    });
}

/// Whether a message that healthy clusters log too is worth a note.
bool StandingJudge::standsOut(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const
{
    constexpr std::int64_t kMoreThanUsual = 10;
    constexpr std::int64_t kEpisodeMs = 5'000;
    // A few are enough if they came one by one until the end, and no restart of another broker explains them.
    const bool recurs = match.message->impact == Impact::Problem && match.message != &logMessage("leader-changed") &&
                        seen.count > 2 && seen.lastedMs() >= kEpisodeMs && !run_.failed &&
                        seen.last + kLastMinuteMs >= endOf(span);
    const bool many = !run_.ready || seen.count >= kMoreThanUsual; // an excerpt was chosen for its lines
    const bool stopped = run_.orderlyStop() || run_.failed || run_.dirFailed;
    return recurs || (many && !stopped && seen.last + kLastTenMinutesMs >= end_.time);
}

/// An error from the last minutes has had no time to recur, so it counts unless a failover explains it.
bool StandingJudge::stillRecurs(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const
{
    constexpr std::int64_t kFewestBursts = 3;
    constexpr std::int64_t kLongBurstMs = 10'000;
    const bool recurs =
        seen.bursts >= kFewestBursts || (seen.count >= kFewestBursts && seen.lastedMs() >= kLongBurstMs);
    const bool explained = dependsOnPeers(*match.message) && isInFailover(seen);
    if (match.persists) {
        return true;
    }
    if (match.message->course == Course::Lasting) { // a change of leader interrupts work and begins it anew
        return !explained || !isVague(*match.message);
    }
    if (isVague(*match.message)) {
        return !explained && (seen.last == end_.time || (recurs && seen.goesOnAt(endOf(span))));
    }
    return (recurs || !explained) && seen.last + kLastTenMinutesMs >= endOf(span);
}

bool StandingJudge::isCurrent(const LogMatch& match, const Recurrence& seen, const LogSpan& span) const
{
    const LogMessage& message = *match.message;
    const LogQuote& last = match.last;
    const bool recent = last.at >= run_.start && last.at.time + kLastHourMs >= end_.time;
    if (message.impact == Impact::Loss) {
        return true;
    }
    if (message.impact == Impact::Compaction || last.event == RunEvent::CleanerFailed) {
        return seen.count > 0;
    }
    if (match.over) {
        return false;
    }
    if (message.course == Course::Transient) {
        return seen.count > 0 && (match.persists ? !run_.failed : standsOut(match, seen, span));
    }
    const std::optional<LogMoment> failure = run_.dirFailed ? run_.dirFailed : run_.failed;
    if (failure && ((match.ending && run_.contains(match.ending->at)) || delaysStart(message) ||
                    (message.impact >= Impact::Fallback && last.at >= *failure))) {
        return false; // the story names the cause, and the rest follows from it
    }
    if (delaysStart(message)) {
        if (last.level < LogLevel::None && !(match.persists && (message.impact == Impact::Startup || excerpt_))) {
            return false;
        }
    } else if (message.impact == Impact::Note || message.impact == Impact::Deletion ||
               (last.level == LogLevel::Info && !isVague(message))) {
        return recent; // a note at most, unless it persists
    }
    return recent && seen.count > 0 && (!showsRecurrence_ || stillRecurs(match, seen, span));
}

void StandingJudge::judge(LogMatch& match) const
{
    const LogSpan span = spanOf(match);
    const Recurrence seen = recurrenceOf(match.bursts, span);
    match.persists = persistsUntil(*match.message, seen, endOf(span)) || endsExcerpt(match);
    match.standing = isCurrent(match, seen, span) ? Standing::Current : Standing::Past;
}

} // namespace core
