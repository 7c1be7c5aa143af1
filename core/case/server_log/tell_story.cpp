// The order in which a story is judged. Each step may overrule the steps before it:
//
// 1. One run is chosen for judging, usually the last.
// 2. Each message is current or past, by its place in that run (current_or_past.h). Of two current messages about one
//    fault, such as an expired certificate and a failed TLS handshake, the vaguer becomes past (exact_messages.h).
// 3. If that run failed or never became ready, one message is named as the cause (run_failures.h). Otherwise the runs
//    before it may show kills or repeated stops, and the run itself a long recovery or a hanging shutdown
//    (restarts.h).
// 4. The last start may have found its partitions or the cluster's metadata gone (empty_start.h), and its
//    background work may never end (endless_work.h). What another cluster has logged is past (other_cluster.h).
// 5. The matches are put in order, the failures first, and the runs are listed for the timeline.
//
// The role of a match is the outcome: Current is a problem, Past is a note, and the other roles name a match as the
// cause of a failure. A run isStarting() if it logged its start, and then neither readiness nor a failure. Of a run,
// `failed` is when the process failed, `dirFailed` when a log directory did, and firstFailure() covers both.
//
// obstacleToStart() looks up what a starting run keeps waiting for, such as the quorum. It returns a match that other
// callers change, which is the only reason why two queries here take a draft that is not const.

#include "core/case/server_log/tell_story.h"

#include <algorithm>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/empty_start.h"
#include "core/case/server_log/endless_work.h"
#include "core/case/server_log/exact_messages.h"
#include "core/case/server_log/other_cluster.h"
#include "core/case/server_log/restarts.h"
#include "core/case/server_log/run_failures.h"

namespace core {

namespace {

/// A start that has only just begun says nothing yet. If the run before it went wrong too, as in a restart loop, that
/// one is judged instead.
std::size_t indexOfRunToJudge(StoryDraft& draft)
{
    const std::size_t lastIndex = draft.runs.size() - 1;
    if (lastIndex == 0) {
        return lastIndex;
    }
    const BrokerRun& last = draft.runs[lastIndex];
    const BrokerRun& before = draft.runs[lastIndex - 1];
    const bool isUndisturbedStart = last.isStarting() && !last.signal && !last.dirFailed;
    const bool hasOnlyBegun = isUndisturbedStart && obstacleToStart(draft, last) == nullptr;
    // A failed log directory gives the last run something to report. But the process survives it, so it does not make
    // the run before part of a restart loop, and it is no end in kindOfRunEnd().
    const bool wentWrongBefore = before.failed || before.isStarting();
    return hasOnlyBegun && wentWrongBefore ? lastIndex - 1 : lastIndex;
}

bool isExcerpt(const StoryDraft& draft)
{
    const auto becameReady = [](const BrokerRun& run) { return run.ready.has_value(); };
    const auto isShort = [](const LogDigest* log) { return log->end.line <= kLongestExcerpt; };
    return std::ranges::none_of(draft.runs, becameReady) && std::ranges::all_of(draft.logs, isShort);
}

/// Whether a start got a signal, was followed by another, or is waiting for something. Otherwise it may simply be going
/// on.
bool isStartCutShortOrStuck(StoryDraft& draft, std::size_t index)
{
    const BrokerRun& run = draft.runs[index];
    const bool hasNextRun = index + 1 < draft.runs.size();
    return run.isStarting() && (run.signal || hasNextRun || obstacleToStart(draft, run) != nullptr);
}

void judgeMatches(StoryDraft& draft, const ClusterTimeline& cluster)
{
    const std::size_t index = indexOfRunToJudge(draft);
    const BrokerRun& run = draft.runs[index];
    draft.story.excerpt = isExcerpt(draft);
    draft.story.lastStart = run.start;

    const CurrentOrPast judge(run, draft.end, draft.story, cluster);
    for (LogMatch& match : draft.story.matches) {
        judge.setRole(match);
    }
    demoteGeneralMessages(draft);

    // The process or one of its log directories has failed. That is then what the user needs to know, and the runs
    // before it are only searched if the broker has no such trouble now.
    if (run.firstFailure()) {
        explainFailure(draft, index);
    } else if (isStartCutShortOrStuck(draft, index)) {
        explainUnfinishedStart(draft, index);
    } else {
        explainEarlierRuns(draft);
        noteRepeatedStops(draft);
        noteLongRecovery(draft, run);
        noteHangingShutdown(draft, run);
    }

    explainEmptyStart(draft);
    explainNewMetadata(draft);
    explainEndlessWork(draft);
    explainOtherCluster(draft);
}

/// Returns a stand-in for the start of a run that began before the log does. The time of the log's first line is not
/// kept. The timeline shows each match at its last line, so the earliest of those is early enough to include them all.
std::int64_t earliestQuotedTime(const StoryDraft& draft)
{
    std::int64_t earliest = draft.end.time;
    for (const LogMatch& match : draft.story.matches) {
        if (match.last.at.time > 0) {
            earliest = std::min(earliest, match.last.at.time);
        }
    }
    return earliest;
}

LoggedRun::End kindOfRunEnd(const BrokerRun& run, bool hasNextRun)
{
    if (run.failed) {
        return LoggedRun::End::Failed;
    }
    if (run.shutDown) {
        return LoggedRun::End::ShutDown;
    }
    // A run without a logged start is only the time before the first start. No broker need have been running then, so
    // the lack of a shutdown does not show a kill.
    return run.startIsLogged && hasNextRun ? LoggedRun::End::Killed : LoggedRun::End::Unknown;
}

std::vector<LoggedRun> runsForTimeline(const StoryDraft& draft)
{
    const std::int64_t earliest = earliestQuotedTime(draft);
    std::vector<LoggedRun> listed;
    for (const BrokerRun& run : draft.runs) {
        const bool hasNextRun = &run != &draft.runs.back();
        // A run is drawn up to its failure, or else its signal, or else the next start or the last line of the logs.
        const LogMoment stopped = run.signal.value_or(draft.endOfLog(run));
        const std::int64_t to = run.failed.value_or(stopped).time;
        const std::int64_t from = run.startIsLogged ? run.start.time : std::min(earliest, to);

        // The first run always stands for the time before the first logged start. If no match lies in that time, `from`
        // equals `to`. Unless a signal shows that a broker was running then, there is nothing to draw.
        const bool showsNothing = !run.startIsLogged && hasNextRun && from >= to && !run.signal;
        // A log without timestamps has the time 0.
        const bool hasTimes = from > 0 && from <= to;
        // A tool such as kafka-storage logs the first line of a start too, but is no run of the broker.
        if (hasTimes && !showsNothing && !run.isOnlyTool()) {
            listed.push_back({.from = from,
                              .to = to,
                              .started = run.startIsLogged,
                              .end = kindOfRunEnd(run, hasNextRun),
                              .ofOtherCluster = run.ofOtherCluster});
        }
    }
    return listed;
}

void noteLastSuccesses(StoryDraft& draft)
{
    LogStory& story = draft.story;
    story.end = draft.end;
    for (const BrokerRun& run : draft.runs) {
        story.lastReady = run.ready.value_or(story.lastReady);
        if (run.ready && !(run.dirFailed && *run.dirFailed < *run.ready)) {
            story.lastGoodStart = run.start;
        }
    }

    story.lastLoaded = story.lastReady;
    for (const LogDigest* const log : draft.logs) {
        for (const LogDigest::Event& event : log->events) {
            if (event.kind == RunEvent::LoadedLogs) {
                story.lastLoaded = std::max(story.lastLoaded, event.at);
            }
        }
    }
}

/// The errors that had no room among the matches are mentioned with the first unknown error that has no conclusion.
/// A conclusion is the sentence that is shown after the meaning of a match, and a match has room for one. Errors are
/// only dropped if many kinds are listed, so there is practically always such a match. If not, the number is left out.
void mentionUnlistedErrors(StoryDraft& draft)
{
    std::vector<LogMatch>& matches = draft.story.matches;
    const auto unknown = std::ranges::find_if(
        matches, [](const LogMatch& match) { return match.message == &kUnknownError && match.conclusion.empty(); });
    if (draft.unlistedErrors > 0 && unknown != matches.end()) {
        unknown->conclusion =
            sentence(TR("Earlier ERROR lines of other kinds (not listed): %1."), {arg::count(draft.unlistedErrors)});
    }
}

/// Every ordinary stop begins with a signal. It is worth a word only in the last run, and if nothing else ended that.
void dropOrdinarySignal(std::vector<LogMatch>& matches)
{
    const LogMessage* const signal = &logMessage("stopped-by-signal");
    const bool hasFailure = std::ranges::any_of(matches, explainsFailure, &LogMatch::role);
    std::erase_if(matches, [&](const LogMatch& match) {
        return match.message == signal && (hasFailure || match.role == MessageRole::Past);
    });
}

/// Sorts by the order of MessageRole: what ended the start, delays it, ended the run, took a log directory offline, and
/// ended an earlier run. Current and past matches follow, mixed, in the order of their appearance.
void sortFailuresFirst(std::vector<LogMatch>& matches)
{
    std::ranges::stable_sort(matches, {}, [](const LogMatch& match) {
        return explainsFailure(match.role) ? match.role : MessageRole::Current;
    });
}

} // namespace

LogStory tellStory(StoryDraft draft, const ClusterTimeline& cluster)
{
    markRunsOfOtherClusters(draft);
    judgeMatches(draft, cluster);
    // This comes before dropOrdinarySignal(), so a signal's match can still be the earliest time of the first run.
    draft.story.runs = runsForTimeline(draft);
    noteLastSuccesses(draft);
    mentionUnlistedErrors(draft);
    dropOrdinarySignal(draft.story.matches);
    sortFailuresFirst(draft.story.matches);
    return std::move(draft.story);
}

} // namespace core
