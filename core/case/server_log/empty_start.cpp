// A broker that has lost its volume starts without an error, just like a new one. explainEmptyStart() tells the two
// apart by the signs below, from the surest to the weakest, and reports only the first that it finds:
//
// 1. It got a newly generated ID, and partitions have no leader.
// 2. Its earlier runs name partitions that it has since created anew (lost_logs.h).
// 3. It loaded no partition, although an earlier run had some.
// 4. It loaded no partition, and at once created those of existing topics.
// 5. It had to create its log directory, and has no partitions.
//
// A run shows in three ways that it has no partitions. Kafka calls a partition a log.
// - `zeroLogsLine` is where it logged "Loaded 0 logs". That is certain, but older versions do not log the number.
// - `!startedWithPartitions` says only that no line shows a loaded partition. That proves something only if the log has
//   the whole startup, from its first line (`startIsLogged`) to "Kafka Server started" (`ready`).
// - `!hadPartitions` says that it has not created any partition later either.

#include "core/case/server_log/empty_start.h"

#include <algorithm>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/lost_logs.h"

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

/// Sign 1. The partitions are still assigned to the broker's old ID, so they are not served. Returns a current message
/// that says so about a partition (any with the impact Unavailable), or null if the sign does not apply.
LogMatch* outageFromNewId(StoryDraft& draft)
{
    const BrokerRun& run = draft.runs.back();
    // Either of the first two ways will do, since older versions do not log "Loaded 0 logs".
    const bool startedWithoutLogs = run.startIsLogged && run.ready && !run.startedWithPartitions;
    if (!(run.zeroLogsLine || startedWithoutLogs) || !gotLaterGeneratedId(draft.story)) {
        return nullptr;
    }
    const auto outage = std::ranges::find_if(draft.story.matches, [](const LogMatch& match) {
        const bool namesPartition = !match.last.values.place.dir.empty();
        return match.message->impact == Impact::Unavailable && match.role == MessageRole::Current && namesPartition;
    });
    return outage == draft.story.matches.end() ? nullptr : &*outage;
}

/// Whether the log shows that a whole partition was deleted on purpose, which can leave a broker empty too.
/// One such deletion is enough to give up sign 3. That is cautious: the sign knows no names, so it cannot tell whether
/// the other partitions were deleted too. Sign 2 still finds a loss by name.
bool showsDeletedPartition(const LogStory& story)
{
    return std::ranges::any_of(story.matches, [](const LogMatch& match) {
        // Retention, DeleteRecords and a truncation remove only some records. Their rows have a `detail`, which words
        // their limit or offset, and the row for the deletion of a partition has none.
        const bool deletesWhole = match.message->impact == Impact::Deletion && match.message->detail == nullptr;
        return deletesWhole && !match.last.values.place.dir.empty();
    });
}

/// Sign 3. Its message calls the loss certain and quotes "Loaded 0 logs", so it needs that line.
bool lostAllEarlierPartitions(const StoryDraft& draft)
{
    const auto hadLogs = [](const BrokerRun& run) { return run.hadPartitions && !run.ofOtherCluster; };
    const bool earlierRunHadLogs = std::any_of(draft.runs.begin(), std::prev(draft.runs.end()), hadLogs);
    return draft.runs.back().zeroLogsLine && earlierRunHadLogs && !showsDeletedPartition(draft.story);
}

} // namespace

void explainEmptyStart(StoryDraft& draft)
{
    const BrokerRun& run = draft.runs.back();
    // With this, the check of the settings adds its note about a generated broker ID (settings_check.cpp).
    draft.story.startedEmpty = run.zeroLogsLine.has_value();

    if (LogMatch* const outage = outageFromNewId(draft)) {
        // The outage and the new ID are one problem. So its match is relabelled, and keeps its quote and partitions.
        outage->message = &kNewBrokerId;
        outage->conclusion = sentence(TR("The broker loaded no partitions and was assigned the ID %1."),
                                      {arg::number(*draft.story.nodeId)});
        return;
    }

    // If lost partitions have come back, signs 3 and 4 are about a loss that is over. Sign 5 needs no such test, since
    // it requires that the broker has no partition at all.
    LostLogs lost = lostLogsOf(draft.logs, draft.runs);
    if (lost.match) { // sign 2
        draft.story.matches.push_back(*std::move(lost.match));
    } else if (!lost.cameBack && lostAllEarlierPartitions(draft)) { // sign 3
        draft.conclude(kRestartedEmpty, *run.zeroLogsLine, MessageRole::Current);
    } else if (!lost.cameBack && lost.createdAtStart) { // sign 4
        draft.conclude(kCreatedAtStart, *lost.createdAtStart, MessageRole::Current);
    } else if (run.newLogDir && run.ready && !run.hadPartitions) { // sign 5
        draft.conclude(kStartedEmpty, *run.newLogDir, MessageRole::Current);
    }
}

void explainNewMetadata(StoryDraft& draft)
{
    // New metadata is normal for a new cluster, whose brokers have no partitions yet.
    const BrokerRun& run = draft.runs.back();
    if (!run.newMetadata || !run.startedWithPartitions) {
        return;
    }

    // The new metadata knows none of the old partitions, so these two messages only follow from it.
    draft.demote(logMessage("stray-partition"));
    draft.demote(logMessage("topic-id-mismatch"));
    draft.conclude(kMetadataLost, *run.newMetadata, MessageRole::Current);
}

} // namespace core
