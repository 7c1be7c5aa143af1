// The broker logs where it cuts a log, but not how far that went before. Two things give a lower bound:
//   - the last log end offset that an earlier run has logged,
//   - the checkpointed high watermark, if the startup has failed before it could lower that.
// Either also shows a log that has lost whole batches, and so loads without any warning.
//
// A partition with other replicas is left out. Its follower fetches the records again, and if it is elected instead,
// the others log that they truncate below their high watermarks.

#include "core/diagnosis/follow_up/logged_truncations.h"

#include <algorithm>
#include <utility>

#include "core/case/case_evidence.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

/// How one startup found a partition.
struct LoggedLoad {
    LogMoment at = {};
    Offset end = {};
    Offset formerEnd = {};
    bool wasTruncated = false;
};

std::vector<LoggedLoad> loadsIn(std::vector<PartitionEvent> events, const LogStory& story)
{
    std::ranges::sort(events, {}, &PartitionEvent::at);

    std::vector<LoggedLoad> loads;
    auto run = story.runs.begin();
    Offset lastEnd;
    Offset endOfRunBefore;
    bool hasLoaded = false;
    for (const PartitionEvent& event : events) {
        const auto runOfEvent = std::ranges::upper_bound(story.runs, event.at.time, {}, &LoggedRun::from);
        if (std::exchange(run, runOfEvent) != runOfEvent) {
            endOfRunBefore = lastEnd;
            hasLoaded = false;
        }
        lastEnd = Offset{std::max<std::int64_t>(event.end, 0)};

        const bool isTruncation = event.kind == RunEvent::TruncatesLog;
        if (event.kind == RunEvent::CreatesLog || event.kind == RunEvent::RemovesLog) { // another log takes its name
            loads.clear();
            endOfRunBefore = {};
        } else if (isTruncation || (event.kind == RunEvent::LoadsLog && !hasLoaded)) {
            // The same lines can be in two of the given files.
            if (loads.empty() || loads.back().at.time != event.at.time) {
                loads.push_back({event.at, lastEnd, endOfRunBefore, isTruncation});
            }
            hasLoaded = true;
        }
    }
    return loads;
}

std::map<std::string, std::vector<PartitionEvent>> partitionEventsOf(const Case& subject, const LogStory& story)
{
    std::map<std::string, std::vector<PartitionEvent>> byDir;
    for (const LogDigest& log : subject.evidence().logs) {
        if (log.nodeId != story.nodeId || log.mixesBrokers) {
            continue;
        }
        for (const auto& [dir, events] : log.partitionEvents) {
            std::ranges::copy(events, std::back_inserter(byDir[dir]));
        }
    }
    return byDir;
}

bool hasOnlyFailedSince(const LoggedLoad& load, const LogStory& story)
{
    return story.lastReady < load.at && !story.runs.empty() && story.runs.back().end == LoggedRun::End::Failed;
}

AffectedPartition recordsCutOff(const LoggedLoad& load, const LogStory& story, const ReplicaNow& now)
{
    // A follower also truncates its log while it runs, so its earlier end alone proves nothing.
    Offset formerEnd = load.wasTruncated || now.isReplicated == Tri::No ? load.formerEnd : Offset{};

    // The files may be newer than the server log.
    const bool areFilesAsLoaded =
        !now.broker.wasRunning() && now.endOfBatches() <= load.end && !now.startOfNextLeader({load.end});
    if (hasOnlyFailedSince(load, story) && areFilesAsLoaded) {
        formerEnd = std::max(formerEnd, now.files.highWatermark.value_or(Offset{}));
    }

    AffectedPartition records{.name = now.files.dir};
    if (formerEnd > load.end) {
        records.entries.push_back(now.goneEntry({load.end, formerEnd}));
    }
    // With log.preallocate, every log recovery cuts off zeros.
    const bool preallocates =
        givenFlag(now.broker.settingsOf(now.files), {"preallocate", "log.preallocate"}).value_or(false);
    if (load.wasTruncated && (formerEnd > load.end || !preallocates)) {
        records.openEnd = std::max(load.end, formerEnd);
    }
    return records;
}

} // namespace

std::vector<FollowUp> followUpsOfServerLog(const Case& subject, std::size_t logDir, ReplicasNow& replicas)
{
    const LogStory* const story =
        subject.evidence().storyOf(subject.brokerOf(logDir).nodeId, /*alone=*/subject.brokers().size() == 1);
    if (story == nullptr || story->excerpt) {
        return {};
    }

    std::vector<FollowUp> found;
    for (auto& [dir, events] : partitionEventsOf(subject, *story)) {
        std::optional<Offset> lastCut;
        for (const LoggedLoad& load : loadsIn(std::move(events), *story)) {
            // A broker that fails again and again loads the same shortened log each time.
            const bool mayLackWatermark =
                hasOnlyFailedSince(load, *story) && std::exchange(lastCut, load.end) != load.end;
            const bool mayHaveLost = load.wasTruncated || load.end < load.formerEnd || mayLackWatermark;
            const std::optional<ReplicaNow> now = mayHaveLost ? replicas.find(logDir, dir) : std::nullopt;
            if (!now || now->isReplicated == Tri::Yes) {
                continue;
            }

            AffectedPartition records = recordsCutOff(load, *story, *now);
            if (now->narrow(records, LogCut{load.end})) {
                found.push_back({.source = FollowUp::Source::ServerLog,
                                 .time = load.at.time > 0 ? std::optional(TimestampMs{load.at.time}) : std::nullopt,
                                 .logDir = logDir,
                                 .records = std::move(records)});
            }
        }
    }
    return found;
}

} // namespace core
