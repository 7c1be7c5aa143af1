#include "core/case/server_log/other_cluster.h"

#include <algorithm>

#include "core/case/log_messages/message_rows.h"
#include "core/case/settings/broker_settings.h"

namespace core {

namespace {

/// Oldest first.
std::vector<ServedCluster> servedClustersOf(const StoryDraft& draft)
{
    std::vector<ServedCluster> all;
    for (const LogDigest* const log : draft.logs) {
        all.insert(all.end(), log->clusters.begin(), log->clusters.end());
    }
    std::ranges::stable_sort(all, {}, &ServedCluster::ready);
    return all;
}

bool areUnrelatedClusters(const ServedCluster& one, const ServedCluster& other)
{
    return one.id != other.id && std::ranges::find_first_of(one.logDirs, other.logDirs) == one.logDirs.end();
}

bool isTimeOfOtherCluster(std::int64_t time, const LogStory& story)
{
    const auto next = std::ranges::upper_bound(story.runs, time, {}, &LoggedRun::from);
    return (next == story.runs.begin() ? next : std::prev(next))->ofOtherCluster;
}

} // namespace

void noteServedCluster(const LogMoment& ready, LogDigest& digest)
{
    constexpr std::size_t kMostChanges = 16;
    std::vector<ServedCluster>& all = digest.clusters;
    ServedCluster served{.ready = ready, .id = digest.identity.clusterId, .logDirs = configuredDirsIn(digest.printed)};
    const bool isUnchanged = !all.empty() && all.back().id == served.id && all.back().logDirs == served.logDirs;
    if (served.id.empty() || served.logDirs.empty() || isUnchanged) {
        return;
    }

    if (all.size() == kMostChanges) {
        all.erase(all.begin());
    }
    all.push_back(std::move(served));
}

void markRunsOfOtherClusters(StoryDraft& draft)
{
    const std::vector<ServedCluster> clusters = servedClustersOf(draft);
    if (clusters.empty()) {
        return;
    }
    for (BrokerRun& run : draft.runs) {
        const auto later = std::ranges::lower_bound(clusters, run.next, {}, &ServedCluster::ready);
        const ServedCluster& ofRun = later == clusters.begin() ? *later : *std::prev(later);
        run.ofOtherCluster = areUnrelatedClusters(ofRun, clusters.back());
    }
}

void explainOtherCluster(StoryDraft& draft)
{
    const std::vector<ServedCluster> clusters = servedClustersOf(draft);
    const auto other = std::find_if(clusters.rbegin(), clusters.rend(), [&clusters](const ServedCluster& each) {
        return areUnrelatedClusters(each, clusters.back());
    });
    if (other == clusters.rend()) {
        return;
    }

    for (LogMatch& match : draft.story.matches) {
        const auto isItsRun = [&match](const BrokerRun& run) {
            return run.ofOtherCluster && run.contains(match.last.at);
        };
        if (std::ranges::any_of(draft.runs, isItsRun)) {
            match.role = MessageRole::Past;
        }
    }
    draft.conclude(
        kOtherCluster, other->ready, MessageRole::Past,
        sentence(TR("Its ID was %1, and it used %2."), {arg::path(other->id), arg::path(other->logDirs.front())}));
}

void forgetTopicsOfOtherClusters(std::vector<LogDigest>& logs, const std::vector<LogStory>& stories)
{
    for (LogDigest& log : logs) {
        const auto story = std::ranges::find(stories, log.nodeId, &LogStory::nodeId);
        if (story == stories.end() || std::ranges::none_of(story->runs, &LoggedRun::ofOtherCluster)) {
            continue;
        }
        std::erase_if(log.history,
                      [&](const TopicEvent& each) { return isTimeOfOtherCluster(each.time.value, *story); });
        for (auto& [dir, events] : log.partitionEvents) {
            std::erase_if(events,
                          [&](const PartitionEvent& each) { return isTimeOfOtherCluster(each.at.time, *story); });
        }
        std::erase_if(log.partitionEvents, [](const auto& partition) { return partition.second.empty(); });
    }
}

} // namespace core
