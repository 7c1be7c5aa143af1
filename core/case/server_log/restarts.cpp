// A broker that systemd or Kubernetes restarts looks healthy in its last run, however often it dies. The trouble then
// shows only in the sequence of runs. What happened once is reported as a note, and what repeats as a problem.
//
// The role of a match sets that: Past makes it a note, even if it still goes on, and Current makes it a problem.
// EndedEarlierRun makes it the problem "the broker keeps being restarted", and is only for failures that repeat.
//
// Of a run, `startIsLogged` is false if the log begins in its middle, so that its `start` is unknown. `ready`,
// `signal`, `stopping`, `failed` and `stopsWithoutZooKeeper` are optional moments: where it logged that it was ready,
// got SIGTERM or SIGINT, began to shut down, failed, and could not reach ZooKeeper while shutting down. `next` is the
// first line of the next run, and `shutDown` says that it finished its shutdown.

#include "core/case/server_log/restarts.h"

#include <algorithm>
#include <span>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/run_failures.h"

namespace core {

namespace {

MessageRole currentIf(bool isCurrent)
{
    return isCurrent ? MessageRole::Current : MessageRole::Past;
}

/// Whether a run that is not the last was ready, and ends with neither a failure nor a finished shutdown.
bool wasKilled(const BrokerRun& run)
{
    return run.ready && !run.failed && !run.shutDown;
}

/// Returns the index of the latest run before the last that got past its startup. Failed starts in between no longer
/// matter, since a later one has not failed.
std::optional<std::size_t> previousServingRun(const std::vector<BrokerRun>& runs)
{
    for (std::size_t next = runs.size() - 1; next > 0; --next) {
        const BrokerRun& run = runs[next - 1];
        // The second case is a run in whose middle the log begins, so that its readiness is not in the log.
        if (run.ready || (run.failed && !run.failedInStartup)) {
            return next - 1;
        }
    }
    return std::nullopt;
}

void explainEarlierFailure(StoryDraft& draft, std::size_t index)
{
    LogMatch* const cause = chooseCauseOfFailure(draft, draft.runs[index]);
    if (cause == nullptr) {
        return;
    }
    // A crash loop is at least two runs in a row that became ready and then failed. This is cautious, and does not
    // count a run whose readiness is not in the log. A single failure keeps its role, usually Past, and only gets a
    // sentence.
    const auto failedWhileServing = [](const BrokerRun& run) { return run.ready && run.failed; };
    if (draft.streakUpTo(index, failedWhileServing) > 1) {
        cause->role = MessageRole::EndedEarlierRun;
    } else {
        cause->conclusion = sentence(TR("This error stopped the broker in an earlier run."));
    }
}

const char* sentenceOfKill(const BrokerRun& killed)
{
    if (killed.signal) {
        return TR(
            "The previous run received a signal but did not finish shutting down. Runs without a clean shutdown: %1.");
    }
    if (killed.stopping) {
        return TR("The previous run began to shut down, but did not finish. Runs without a clean shutdown: %1.");
    }
    return TR("The previous run ended without logging an error or a signal. Runs without a clean shutdown: %1.");
}

void explainEarlierKill(StoryDraft& draft, const BrokerRun& killed)
{
    // The last run is left out, because it may still be running. The sentence gives the number of all kills.
    const auto earlierRuns = std::span(draft.runs).first(draft.runs.size() - 1);
    const std::int64_t kills = std::ranges::count_if(earlierRuns, wasKilled);

    // Unlike failures, kills need not be in a row: two in the last week of the log make a problem. A last run that has
    // ended with a clean shutdown shows that they are over.
    constexpr std::int64_t kWeekMs = 604'800'000;
    const auto wasKilledLately = [&draft](const BrokerRun& run) {
        return wasKilled(run) && draft.end.time - run.next.time <= kWeekMs;
    };
    const BrokerRun& last = draft.runs.back();
    const bool endedCleanly = last.ready && last.shutDown;
    const MessageRole role = currentIf(std::ranges::count_if(earlierRuns, wasKilledLately) > 1 && !endedCleanly);
    if (killed.stopsWithoutZooKeeper) {
        draft.conclude(kShutdownWithoutZooKeeper, *killed.stopsWithoutZooKeeper, role,
                       sentence(TR("The previous run never finished its shutdown.")));
    } else {
        // A kill leaves no line, so the message points at the start that follows it.
        draft.conclude(kKilledWhileRunning, killed.next, role, sentence(sentenceOfKill(killed), {arg::count(kills)}));
    }
}

/// Returns how long a run lasted until its signal, if it looks like one that a liveness probe stopped. Both limits are
/// rules of thumb. A probe must fail several times, so a signal within half a minute is taken for a person's or a
/// script's. And the next start or the end of the log must come within an hour of the start, because whatever runs a
/// probe also restarts the broker at once.
std::optional<std::int64_t> msUntilEarlyStop(const BrokerRun& run, const StoryDraft& draft)
{
    constexpr std::int64_t kShortestMs = 30'000;
    constexpr std::int64_t kLongestMs = 3'600'000;
    if (!run.startIsLogged || !run.ready || !run.signal) {
        return std::nullopt;
    }
    const std::int64_t untilSignalMs = run.signal->time - run.start.time;
    const std::int64_t untilEndMs = draft.endOfLog(run).time - run.start.time;
    if (untilSignalMs < kShortestMs || untilEndMs > kLongestMs) {
        return std::nullopt;
    }
    return untilSignalMs;
}

} // namespace

void explainEarlierRuns(StoryDraft& draft)
{
    const std::optional<std::size_t> index = previousServingRun(draft.runs);
    if (!index) {
        return;
    }
    const BrokerRun& earlier = draft.runs[*index];
    if (earlier.failed) {
        explainEarlierFailure(draft, *index);
    } else if (wasKilled(earlier)) {
        explainEarlierKill(draft, earlier);
    }
}

void noteRepeatedStops(StoryDraft& draft)
{
    constexpr std::int64_t kFewestStops = 3; // for a note
    constexpr std::int64_t kFewestStopsOfProblem = 4;

    // The last run may not have got its signal yet. The series then ends with the run before it.
    std::size_t last = draft.runs.size() - 1;
    if (last > 0 && !draft.runs[last].signal) {
        --last;
    }
    const std::int64_t stops =
        draft.streakUpTo(last, [&](const BrokerRun& run) { return msUntilEarlyStop(run, draft).has_value(); });
    if (stops < kFewestStops) {
        return;
    }

    std::vector<std::int64_t> durationsMs;
    for (std::size_t back = 0; back < static_cast<std::size_t>(stops); ++back) {
        durationsMs.push_back(*msUntilEarlyStop(draft.runs[last - back], draft));
    }
    const std::int64_t shortestMs = std::ranges::min(durationsMs);
    const std::int64_t longestMs = std::ranges::max(durationsMs);

    // A person restarts a broker a few times too, but not after the same time in each run, as a probe does.
    const LogMoment lastSignal = *draft.runs[last].signal;
    const bool lastedAlike = 2 * longestMs <= 3 * shortestMs; // the longest is at most 1.5 times the shortest
    const bool isRegular = stops >= kFewestStopsOfProblem && lastedAlike;
    // The series is over once the log has gone on without a signal for twice as long as any of these runs.
    const bool goesOn = draft.end.time - lastSignal.time <= 2 * longestMs;
    draft.conclude(kStoppedRepeatedly, lastSignal, currentIf(isRegular && goesOn),
                   sentence(TR("The broker got SIGTERM or SIGINT within %2 of starting, %1 times in a row."),
                            {arg::count(stops), durationInSeconds(longestMs)}));
}

void noteLongRecovery(StoryDraft& draft, const BrokerRun& run)
{
    constexpr std::int64_t kLongMs = 60'000;
    const std::int64_t sinceStartMs = draft.end.time - run.start.time;
    if (run.isStarting() && run.isLoadingLogs() && sinceStartMs >= kLongMs) {
        // Recovery ends by itself, so this gets the role that makes it a note.
        draft.conclude(kStillRecovering, run.start, MessageRole::Past,
                       sentence(TR("The server log ends %1 after startup began."), {durationInSeconds(sinceStartMs)}));
    }
}

void noteHangingShutdown(StoryDraft& draft, const BrokerRun& run)
{
    constexpr std::int64_t kLongMs = 60'000;
    // Only a run that was ready counts. So there is no message about a stop during the startup, nor if the log begins
    // after the broker became ready. No records depend on this message.
    if (!run.stopsWithoutZooKeeper || !run.ready || run.shutDown) {
        return;
    }
    const LogMoment& since = *run.stopsWithoutZooKeeper;
    draft.conclude(kShutdownWithoutZooKeeper, since, currentIf(draft.end.time - since.time >= kLongMs),
                   sentence(TR("The server log ends during the shutdown.")));
}

} // namespace core
