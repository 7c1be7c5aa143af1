// A broker's files either follow each other, as rotated logs do, or have the same lines twice, as server.log and the
// console output do. They are merged from the oldest to the newest, so that the latest version, settings and quote win,
// and lines that are in two files count once.

#include "core/case/server_log/story_draft.h"

#include <algorithm>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/match_counter.h"

namespace core {

namespace {

/// Adds the occurrences of the same message in another file.
void mergeMatch(LogMatch& all, const LogMatch& more)
{
    // If the message last occurs at the same millisecond in both files, one is a copy of the other.
    // Files that overlap but end at different occurrences are added up, because the single lines are not kept.
    const bool sameLines = all.last.at.time == more.last.at.time && all.last.at.time != 0;
    all.count = sameLines ? std::max(all.count, more.count) : all.count + more.count;
    mergeBursts(all.bursts, more.bursts);
    all.pasted = all.pasted || more.pasted;
    all.inServerLog = all.inServerLog || more.inServerLog;

    // `over` says that later lines show the fault to have ended. Only the file with the last occurrence can tell that.
    // `ending` is where the message last ended a run or took a log dir offline, which need not be its last occurrence.
    if (more.last.at > all.last.at) {
        all.last = more.last;
        all.over = more.over;
    }
    if (more.ending && (!all.ending || more.ending->at > all.ending->at)) {
        all.ending = more.ending;
    }

    // `places` are the partitions and files that the lines name. Their number is limited, and addPlaceTo() returns
    // nothing for one too many. For a deletion or a loss, `byPartition` has one quote for each place, and otherwise
    // it is empty. The quote of the file that ends later wins, without a comparison of times.
    for (std::size_t i = 0; i < more.places.size(); ++i) {
        const std::optional<std::size_t> index = addPlaceTo(all, more.places[i]);
        if (index && !more.byPartition.empty()) {
            all.byPartition.resize(all.places.size());
            all.byPartition[*index] = more.byPartition[i];
        }
    }
    all.morePlaces = all.morePlaces || more.morePlaces;
}

void addMatch(StoryDraft& draft, const LogMatch& match)
{
    constexpr std::size_t kMostMatchesOfStory = 200;
    std::vector<LogMatch>& all = draft.story.matches;
    const auto existing = std::ranges::find_if(
        all, [&](const LogMatch& each) { return each.message == match.message && each.kind == match.kind; });
    if (existing != all.end()) {
        mergeMatch(*existing, match);
        return;
    }

    // The known messages are a fixed number, but each file can bring new kinds of unknown errors. The kind that
    // appeared first goes. It may have recurred or ended a run since, which is accepted in a story with 200 kinds.
    const auto oldestUnknown = std::ranges::find(all, &kUnknownError, &LogMatch::message);
    if (all.size() >= kMostMatchesOfStory && oldestUnknown != all.end()) {
        draft.unlistedErrors += oldestUnknown->count;
        all.erase(oldestUnknown);
    }
    all.push_back(match);
}

void addLog(StoryDraft& draft, const LogDigest& log)
{
    LogStory& story = draft.story;
    if (log.nodeId) {
        story.nodeId = log.nodeId;
    }
    story.ofBroker = story.ofBroker || log.ofBroker;
    for (const auto& [topic, settings] : log.topics) {
        story.topics[topic] = settings;
    }

    // The last start decides the mode, since a migration begins with ZooKeeper and ends with KRaft.
    // StartingServer is logged by KafkaServer, which uses ZooKeeper, and StartingBroker by KRaft's BrokerServer.
    for (const LogDigest::Event& event : log.events) {
        if (event.kind == RunEvent::StartingServer) {
            story.usesZooKeeper = true;
        } else if (event.kind == RunEvent::StartingBroker) {
            story.usesZooKeeper = false;
        }
    }

    draft.end = std::max(draft.end, log.end);
    draft.unlistedErrors += log.otherErrors;
    for (const LogMatch& match : log.matches) {
        addMatch(draft, match);
    }
    for (const LogMatch& error : log.errors) {
        addMatch(draft, error);
    }
}

/// `printed` has the list after "KafkaConfig values:". Only a broker logs that, so `ofBroker` need not be tested.
void takeLatestSettings(StoryDraft& draft)
{
    LogMoment printedAt;
    for (const LogDigest* log : draft.logs) {
        if (!log->printed.empty() && log->printedAt >= printedAt) {
            draft.story.printed = log->printed;
            printedAt = log->printedAt;
        }
        std::ranges::copy(log->logDirs, std::back_inserter(draft.story.logDirs));
    }
    std::ranges::stable_sort(draft.story.logDirs, {}, &PrintedLogDirs::last);
}

void takeLatestRelease(StoryDraft& draft)
{
    // A client prints its Kafka version in the same words as a broker.
    LogMoment releaseAt;
    for (const LogDigest* log : draft.logs) {
        if (log->release && log->ofBroker && log->releaseAt >= releaseAt) {
            draft.story.release = log->release;
            releaseAt = log->releaseAt;
        }
    }

    // A start that failed before it printed its version may be the first after an upgrade.
    const BrokerRun& lastRun = draft.runs.back();
    if (lastRun.failedInStartup && lastRun.start > releaseAt) {
        draft.story.release.reset();
    }
}

} // namespace

StoryDraft draftOfLogs(std::vector<const LogDigest*> logs)
{
    StoryDraft draft{.logs = std::move(logs)};
    std::ranges::stable_sort(draft.logs, {}, [](const LogDigest* log) { return log->end.time; });

    std::vector<LogDigest::Event> events;
    for (const LogDigest* log : draft.logs) {
        addLog(draft, *log);
        events.insert(events.end(), log->events.begin(), log->events.end());
        std::ranges::copy(log->milestones, std::back_inserter(draft.story.milestones));
        std::ranges::copy(log->zones, std::back_inserter(draft.story.zones));
    }
    draft.runs = runsOf(std::move(events));

    takeLatestSettings(draft);
    takeLatestRelease(draft);
    return draft;
}

void StoryDraft::conclude(const LogMessage& message, const LogMoment& at, MessageRole role, Text conclusion)
{
    // A moment does not say which file it is from, so that is found by its event.
    // Callers pass the moments of events, so the newest log is only a cautious default.
    const auto hasEvent = [&](const LogDigest* log) {
        return std::ranges::count(log->events, at, &LogDigest::Event::at) > 0;
    };
    const auto found = std::ranges::find_if(logs, hasEvent);
    const LogDigest* const log = found != logs.end() ? *found : logs.back();

    story.matches.push_back(LogMatch{.message = &message,
                                     .count = 1,
                                     .firstLine = at.lineInFile(),
                                     .last = {.source = log->source, .at = at},
                                     .role = role,
                                     .conclusion = std::move(conclusion)});
}

void StoryDraft::demote(const LogMessage& message)
{
    for (LogMatch& match : story.matches) {
        if (match.message == &message && match.role == MessageRole::Current) {
            match.role = MessageRole::Past;
        }
    }
}

} // namespace core
