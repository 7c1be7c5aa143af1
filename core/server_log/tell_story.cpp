// The order in which a story is judged. Each step may overrule the steps before it:
//
// 1. One run is chosen for judging, usually the last.
// 2. Each message is current or past, by its place in that run (current_or_past.h).
// 3. If that run failed or never became ready, one message is named as the cause (run_failures.h). Otherwise the runs
//    before it may show kills or repeated stops (restarts.h).
// 4. The last start may have found its partitions or the cluster's metadata gone (empty_start.h).
// 5. The matches are put in order, the failures first, and the runs are listed for the timeline.

#include "core/server_log/tell_story.h"

#include <algorithm>

#include "core/server_log/empty_start.h"
#include "core/server_log/exact_messages.h"
#include "core/server_log/messages/message_rows.h"
#include "core/server_log/restarts.h"
#include "core/server_log/run_failures.h"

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

    const CurrentOrPast judge(run, draft.end, draft.story, cluster);
    for (LogMatch& match : draft.story.matches) {
        judge.setRole(match);
    }
    demoteGeneralMessages(draft);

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
}

/// Returns the earliest time among the quotes. It stands in for the start of a run that began before the log does.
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
    return run.booted && hasNextRun ? LoggedRun::End::Killed : LoggedRun::End::Unknown;
}

std::vector<LoggedRun> runsForTimeline(const StoryDraft& draft)
{
    const std::int64_t earliest = earliestQuotedTime(draft);
    std::vector<LoggedRun> listed;
    for (const BrokerRun& run : draft.runs) {
        const bool hasNextRun = &run != &draft.runs.back();
        const LogMoment stopped = run.signal.value_or(draft.endOfLog(run));
        const std::int64_t to = run.failed.value_or(stopped).time;
        const std::int64_t from = run.booted ? run.start.time : std::min(earliest, to);

        // If the log begins with a start, the first run stands only for the time before it, and shows nothing.
        const bool showsNothing = !run.booted && hasNextRun && from >= to && !run.signal;
        const bool hasTimes = from > 0 && from <= to;
        if (hasTimes && !showsNothing && !run.isOnlyTool()) {
            listed.push_back({.from = from, .to = to, .started = run.booted, .end = kindOfRunEnd(run, hasNextRun)});
        }
    }
    return listed;
}

/// The errors that had no room among the matches are mentioned with the first unknown error that has no conclusion.
void mentionUnlistedErrors(StoryDraft& draft)
{
    std::vector<LogMatch>& matches = draft.story.matches;
    const auto unknown = std::ranges::find_if(
        matches, [](const LogMatch& match) { return match.message == &kUnknownError && match.conclusion.empty(); });
    if (draft.unlistedErrors > 0 && unknown != matches.end()) {
        unknown->conclusion = sentence(CORE_TEXT("core", "Earlier ERROR lines of other kinds that are not listed: %1."),
                                       {arg::count(draft.unlistedErrors)});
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

/// Current and past matches stay mixed, in the order of their appearance.
void sortFailuresFirst(std::vector<LogMatch>& matches)
{
    std::ranges::stable_sort(matches, {}, [](const LogMatch& match) {
        return explainsFailure(match.role) ? match.role : MessageRole::Current;
    });
}

} // namespace

LogStory tellStory(StoryDraft draft, const ClusterTimeline& cluster)
{
    judgeMatches(draft, cluster);
    draft.story.runs = runsForTimeline(draft);
    mentionUnlistedErrors(draft);
    dropOrdinarySignal(draft.story.matches);
    sortFailuresFirst(draft.story.matches);
    return std::move(draft.story);
}

} // namespace core
