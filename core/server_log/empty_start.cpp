// A broker that has lost its volume starts without an error, just like a new one. explainEmptyStart() tells the two
// apart by the signs below, from the surest to the weakest, and reports only the first that it finds:
//
// 1. It got a newly generated ID, and partitions have no leader.
// 2. Its earlier runs name partitions that it has since created anew (lost_logs.h).
// 3. It loaded no partition, although an earlier run had some.
// 4. It loaded no partition, and at once created those of existing topics.
// 5. It had to create its log directory, and has no partitions.

#include "core/server_log/empty_start.h"

#include <algorithm>

#include "core/server_log/lost_logs.h"
#include "core/server_log/messages/message_rows.h"

namespace core {

namespace {

/// With broker.id=-1 and an empty log directory, ZooKeeper mode generates an ID. The first is 1001, so a higher one
/// means that the cluster has given out an ID before.
bool gotLaterGeneratedId(const LogStory& story)
{
    constexpr std::int32_t kFirstGeneratedId = 1001;
    const auto setting = story.printed.find("broker.id");
    if (setting == story.printed.end()) {
        return false;
    }
    const auto& [name, value] = *setting;
    return value == "-1" && story.nodeId && *story.nodeId > kFirstGeneratedId;
}

/// Returns the current message about a partition without a leader if a new broker ID explains it, and otherwise null.
LogMatch* outageFromNewId(StoryDraft& draft)
{
    const BrokerRun& run = draft.runs.back();
    const bool startedWithoutLogs = run.booted && run.ready && !run.loadedLogs;
    if (!(run.loadedNothing || startedWithoutLogs) || !gotLaterGeneratedId(draft.story)) {
        return nullptr;
    }
    const auto outage = std::ranges::find_if(draft.story.matches, [](const LogMatch& match) {
        const bool namesPartition = !match.last.values.place.dir.empty();
        return match.message->impact == Impact::Unavailable && match.role == MessageRole::Current && namesPartition;
    });
    return outage == draft.story.matches.end() ? nullptr : &*outage;
}

/// Whether the log shows that a whole partition was deleted on purpose, which can leave a broker empty too.
bool showsDeletedPartition(const LogStory& story)
{
    return std::ranges::any_of(story.matches, [](const LogMatch& match) {
        // The deletions of only some records have a detail, which names their limit or offset.
        const bool deletesWhole = match.message->impact == Impact::Deletion && match.message->detail == nullptr;
        return deletesWhole && !match.last.values.place.dir.empty();
    });
}

bool lostAllEarlierLogs(const StoryDraft& draft)
{
    const auto hadLogs = [](const BrokerRun& run) { return run.hasLogs; };
    const bool earlierRunHadLogs = std::any_of(draft.runs.begin(), std::prev(draft.runs.end()), hadLogs);
    return draft.runs.back().loadedNothing && earlierRunHadLogs && !showsDeletedPartition(draft.story);
}

} // namespace

void explainEmptyStart(StoryDraft& draft)
{
    const BrokerRun& run = draft.runs.back();
    draft.story.startedEmpty = run.loadedNothing.has_value();

    if (LogMatch* const outage = outageFromNewId(draft)) {
        outage->message = &kNewBrokerId;
        outage->conclusion = sentence(CORE_TEXT("core", "It loaded no partition and got the ID %1."),
                                      {arg::number(*draft.story.nodeId)});
        return;
    }

    // If the lost partitions have come back, the two signs that name no partition are about a loss that is over.
    LostLogs lost = lostLogsOf(draft.logs, draft.runs);
    if (lost.match) {
        draft.story.matches.push_back(*std::move(lost.match));
    } else if (!lost.cameBack && lostAllEarlierLogs(draft)) {
        draft.conclude(kRestartedEmpty, *run.loadedNothing, MessageRole::Current);
    } else if (!lost.cameBack && lost.createdAtStart) {
        draft.conclude(kCreatedAtStart, *lost.createdAtStart, MessageRole::Current);
    } else if (run.newLogDir && run.ready && !run.hasLogs) {
        draft.conclude(kStartedEmpty, *run.newLogDir, MessageRole::Current);
    }
}

void explainNewMetadata(StoryDraft& draft)
{
    // New metadata is normal for a new cluster, whose brokers have no partitions yet.
    const BrokerRun& run = draft.runs.back();
    if (!run.newMetadata || !run.loadedLogs) {
        return;
    }

    // The new metadata knows none of the old partitions, so these two messages only follow from it.
    draft.demote(logMessage("stray-partition"));
    draft.demote(logMessage("topic-id-mismatch"));
    draft.conclude(kMetadataLost, *run.newMetadata, MessageRole::Current);
}

} // namespace core
