// A partition raises the question for a stopped broker that lacks it if
//   - its first record is newer than the broker's last checkpoint, or the broker has none, as on a new disk,
//   - and neither --describe nor the broker's server log tells whether it is assigned there.
// Topics that are created during a rolling restart look the same, so nothing is asked about a running broker's.
//
// A replica that only the server log names raises the question too, if the comparison had no other replica for it.
//
// The output of --describe answers only half of it: without the broker's settings, an assigned replica may still be in
// a log dir that was not given. If its partition waits for this very broker, the hold stays until that is known too.

#include "core/diagnosis/replicas/unknown_assignment.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/batch.h"

namespace core {

namespace {

/// A running broker writes its high watermarks every five seconds. Nothing if no log dir has the file.
std::optional<TimestampMs> timeOfHighWatermarks(const Case& openedCase, const Broker& broker)
{
    std::optional<TimestampMs> newest;
    for (const std::shared_ptr<const Directory>& logDir : openedCase.directoriesOf(broker.logDirs)) {
        if (const auto file = logDir->find(kHighWatermarkFile); file && file.value()) {
            newest = std::max(newest, std::optional(TimestampMs{file.value()->mtimeMs}));
        }
    }
    return newest;
}

/// Returns the timestamp of the partition's first batch, if it still has offset 0 and was written to after `since`.
std::optional<TimestampMs> timeOfFirstBatch(const Directory& logDir, const std::string& dir, TimestampMs since)
{
    const std::string path = joinPath(dir, segmentFileName({0}, ".log"));
    const auto entry = logDir.find(path);
    if (!entry || !entry.value() || TimestampMs{entry.value()->mtimeMs} <= since) {
        return std::nullopt;
    }

    const Result<FileContent> log = logDir.open(path);
    if (!log || frameAt(log.value().bytes(), 0).state != Frame::State::Whole) {
        return std::nullopt;
    }
    const std::optional<BatchHeader> first = readBatchHeader(log.value().bytes(), 0);
    return first ? std::optional(first->maxTimestamp) : std::nullopt;
}

/// Whether the broker's server log covers the moment at which any broker logged the creation of the partition, and does
/// not have the replica at its end. Logs have no time zone, so only their own times are compared.
bool isUnassignedByServerLog(const Case& openedCase, const Broker& broker, const std::string& dir)
{
    constexpr std::int64_t kLongestCreationMs = 5'000;
    const LogStory* const story = openedCase.evidence().storyOf(broker.nodeId, /*alone=*/false);
    const auto showsOwnReplica = [&](const LogDigest& log) {
        const auto events = log.partitionEvents.find(dir);
        return log.nodeId == broker.nodeId && events != log.partitionEvents.end() && !events->second.empty() &&
               events->second.back().kind != RunEvent::RemovesLog;
    };
    if (story == nullptr || story->runs.empty() || std::ranges::any_of(openedCase.evidence().logs, showsOwnReplica)) {
        return false;
    }

    const auto isCoveredCreation = [story](const PartitionEvent& event) {
        return event.kind == RunEvent::CreatesLog && story->runs.front().from < event.at.time &&
               event.at.time + kLongestCreationMs < story->runs.back().to;
    };
    return std::ranges::any_of(openedCase.evidence().logs, [&](const LogDigest& log) {
        return log.partitionEvents.contains(dir) && std::ranges::any_of(log.partitionEvents.at(dir), isCoveredCreation);
    });
}

class AssignmentQuestion {
public:
    AssignmentQuestion(const Case& openedCase, const ListedCluster& cluster)
        : case_(openedCase)
        , cluster_(cluster)
    {
        for (const Broker* const broker : cluster.brokers) {
            checkpointTimes_[broker] = timeOfHighWatermarks(openedCase, *broker);
        }
    }

    /// Returns the partitions of other brokers of which nothing shows whether this one must have them.
    std::set<std::string> partitionsInDoubt(const Broker& broker)
    {
        const std::optional<TimestampMs> ownTime = checkpointTimes_.at(&broker);
        std::set<std::string> inDoubt;
        for (const Broker* const holder : cluster_.brokers) {
            const std::optional<TimestampMs> holderTime = checkpointTimes_.at(holder);
            const bool mayBeRollingRestart = holder->wasRunning() && ownTime.has_value();
            const bool isCopyOfSameNode = holder->nodeId == broker.nodeId;
            if (holderTime <= ownTime || mayBeRollingRestart || isCopyOfSameNode) {
                continue;
            }
            for (const std::size_t logDir : holder->logDirs) {
                for (const std::string& dir : cluster_.listings.at(logDir).dirs) {
                    if (!isUnaccountedFor(broker, dir)) {
                        continue;
                    }
                    // Producers choose the timestamps, so one after the holder's own time shows nothing.
                    if (!ownTime || beginsBetween(logDir, dir, *ownTime, *holderTime)) {
                        inDoubt.insert(dir);
                    }
                }
            }
        }
        std::erase_if(inDoubt, [&](const std::string& dir) {
            return isPartitionDirNotSent(case_, broker, dir) || isUnassignedByServerLog(case_, broker, dir);
        });
        return inDoubt;
    }

private:
    bool isUnaccountedFor(const Broker& broker, const std::string& dir) const
    {
        if (hasPartition(broker, cluster_.listings, dir) || cluster_.absent.at(&broker).all.contains(dir) ||
            case_.evidence().partitions.contains(dir)) {
            return false;
        }
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        return name && name->state == PartitionDirState::Live;
    }

    bool beginsBetween(std::size_t logDir, const std::string& dir, TimestampMs after, TimestampMs until)
    {
        // The first record has one time on all replicas, and is asked for by every broker that lacks the partition.
        std::optional<TimestampMs>& first = firstBatchTimes_[dir];
        if (!first) {
            first = timeOfFirstBatch(*case_.logDirs()[logDir].directory, dir, after);
        }
        return first && after < *first && *first <= until;
    }

    const Case& case_;
    const ListedCluster& cluster_;
    std::map<const Broker*, std::optional<TimestampMs>> checkpointTimes_;
    std::map<std::string, std::optional<TimestampMs>> firstBatchTimes_; // by partition dir
};

/// Returns the absent replicas that had records according to the broker's server log, and have no finding yet.
std::set<std::string> unreportedLoggedReplicas(const Case& openedCase, const ListedCluster& cluster,
                                               const Broker& broker, const std::set<ReplicaKey>& alreadyReported)
{
    std::set<std::string> dirs;
    for (const auto& [dir, absence] : cluster.absent.at(&broker).all) {
        if (absence.isOnlyInServerLog && !alreadyReported.contains({absence.logDir, dir}) &&
            loggedEndOf(openedCase, broker, dir) > Offset{0}) {
            dirs.insert(dir);
        }
    }
    return dirs;
}

/// Returns the partitions whose only in-sync replica is the broker's, and is in none of its given log dirs. The broker
/// is elected for them as soon as it starts. `broker` has a node ID.
std::set<std::string> awaitedReplicasElsewhere(const Case& openedCase, const ListedCluster& cluster,
                                               const Broker& broker)
{
    // An empty disk explains where they were, and has a finding with a hold of its own.
    if (!broker.emptyDisks.empty()) {
        return {};
    }

    std::set<std::string> dirs;
    const auto& described = openedCase.evidence().partitions;
    for (const auto& [dir, absence] : cluster.absent.at(&broker).all) {
        const bool isAwaited = described.contains(dir) && described.at(dir).isr == std::vector{*broker.nodeId};
        if (absence.kind == Absence::Kind::Elsewhere && isAwaited && !absence.others.empty()) {
            dirs.insert(dir);
        }
    }
    return dirs;
}

FindingDraft draftAssignmentQuestion(std::int32_t node, const std::set<std::string>& dirs)
{
    FindingDraft draft = draftOfLogDir("replica-assignment-unknown", Severity::Info, /*dir=*/{}, /*file=*/{});
    draft.phrase("broker", nodesPhrase({node})).phrase("partitions", partitionDirsPhrase(dirs));
    return draft;
}

} // namespace

void askForUnknownAssignments(const Case& openedCase, const ListedCluster& cluster,
                              const std::set<ReplicaKey>& alreadyReported, const RootSink& sink)
{
    const bool isZooKeeperMode = cluster.metadata == nullptr && std::ranges::none_of(cluster.brokers, &Broker::kraft);
    if (!isZooKeeperMode) {
        return;
    }

    AssignmentQuestion question(openedCase, cluster);
    for (const Broker* const broker : cluster.brokers) {
        const std::optional<std::size_t> logDir = wholeLogDirInView(openedCase, *broker);
        if (!logDir || broker->wasRunning() || !broker->nodeId) {
            continue;
        }

        if (const std::set<std::string> dirs = question.partitionsInDoubt(*broker); !dirs.empty()) {
            sink(*logDir, draftAssignmentQuestion(*broker->nodeId, dirs).finish());
        }
        const std::set<std::string> logged = unreportedLoggedReplicas(openedCase, cluster, *broker, alreadyReported);
        if (!logged.empty()) {
            FindingDraft draft = draftAssignmentQuestion(*broker->nodeId, logged);
            draft.variant("logged");
            sink(*logDir, std::move(draft).finish());
        }
        if (const std::set<std::string> dirs = awaitedReplicasElsewhere(openedCase, cluster, *broker); !dirs.empty()) {
            FindingDraft draft = draftAssignmentQuestion(*broker->nodeId, dirs);
            draft.variant("other-disk");
            sink(*logDir, std::move(draft).finish());
        }
    }
}

} // namespace core
