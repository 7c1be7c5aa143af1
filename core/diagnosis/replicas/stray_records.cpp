#include "core/diagnosis/replicas/stray_records.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/diagnosis/replicas/stray_topic.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/io/path_status.h"

namespace core {

namespace {

using DirsByFormerName = std::multimap<std::string, std::string>;

DirsByFormerName listSetAsideDirs(const Directory& logDir)
{
    DirsByFormerName dirs;
    const Result<std::vector<DirEntry>> entries = logDir.names("");
    if (!entries) {
        return dirs;
    }
    for (const DirEntry& entry : entries.value()) {
        const bool isMarked = entry.name.ends_with("-stray") || entry.name.ends_with("-delete");
        if (const auto name = isMarked ? parsePartitionDirName(entry.name) : std::nullopt) {
            dirs.emplace(name->topic + '-' + std::to_string(name->partition), entry.name);
        }
    }
    return dirs;
}

/// This is asked for each damaged partition, and a log dir can have thousands. So the listing of one on disk is kept
/// while its stamp is the same.
std::shared_ptr<const DirsByFormerName> setAsideNamesIn(const Directory& logDir)
{
    const std::optional<std::string> path = logDir.diskPath();
    if (!path) {
        return std::make_shared<const DirsByFormerName>(listSetAsideDirs(logDir));
    }

    struct Listing {
        FileStamp stamp;
        std::shared_ptr<const DirsByFormerName> dirs;
    };
    thread_local std::map<std::string, Listing> listings;
    const FileStamp stamp = stampOf(*path);
    Listing& listing = listings[*path];
    if (listing.dirs == nullptr || listing.stamp != stamp) {
        DirsByFormerName dirs = listSetAsideDirs(*diskDirectory(*path, logDir.hasRootFiles()));
        listing = {.stamp = stamp, .dirs = std::make_shared<const DirsByFormerName>(std::move(dirs))};
    }
    return listing.dirs;
}

std::optional<PartitionDir> glanceWithoutRoot(const Case& subject, std::size_t logDir, const std::string& dir)
{
    if (!listsPartitionDir(subject.logDirs()[logDir], dir)) {
        return std::nullopt;
    }
    Result<PartitionDir> files = glancePartition(subject.logDirs()[logDir].directory, dir, nullptr);
    return files ? std::optional(std::move(files).value()) : std::nullopt;
}

/// The live directories of a partition in these log dirs, by log dir.
std::map<std::size_t, PartitionDir> liveDirsOf(const Case& subject, const std::vector<std::size_t>& logDirs,
                                               const std::string& partition)
{
    std::map<std::size_t, PartitionDir> dirs;
    for (const std::size_t logDir : logDirs) {
        if (std::optional<PartitionDir> files = glanceWithoutRoot(subject, logDir, partition)) {
            dirs.emplace(logDir, std::move(*files));
        }
    }
    return dirs;
}

std::optional<Assignment> assignmentKnownTo(const Case& subject, const Broker& broker, const std::string& partition)
{
    return assignmentIn(subject, broker.cluster.get(), partition, broker.settings);
}

/// Empty if neither the cluster nor the broker's own directory tells.
std::string currentTopicIdOf(const Case& subject, const Broker& broker, const std::string& partition)
{
    if (const auto assignment = assignmentKnownTo(subject, broker, partition);
        assignment && !assignment->topicId.empty()) {
        return assignment->topicId;
    }
    const std::map<std::size_t, PartitionDir> live = liveDirsOf(subject, broker.logDirs, partition);
    return live.empty() ? std::string() : topicIdOf(live.begin()->second);
}

/// A topic can be deleted and created again under its name.
Tri isOfCurrentTopic(const Case& subject, const Broker& broker, const std::string& partition, const PartitionDir& dir)
{
    if (const std::string id = topicIdOf(dir); !id.empty()) {
        return id == currentTopicIdOf(subject, broker, partition) ? Tri::Yes : Tri::No;
    }

    // The lack of a topic ID is a reason for -stray, but not for -delete.
    if (!dir.name || dir.name->state != PartitionDirState::Stray) {
        return Tri::No;
    }
    const std::optional<Assignment> assignment = assignmentKnownTo(subject, broker, partition);
    const std::map<std::size_t, PartitionDir> live = liveDirsOf(subject, broker.logDirs, partition);
    return isStrayOfCurrentTopic(dir, live.empty() ? nullptr : &live.begin()->second, broker.cluster.get(),
                                 assignment ? assignment->state.leaderEpoch : -1);
}

OffsetSpan offsetsAtAGlance(const PartitionDir& files)
{
    if (files.segments.empty()) {
        return {};
    }
    return {files.segments.front().base, glanceLogEnd(files).value_or(files.segments.back().base + 1)};
}

/// Whether `live` has gone on from the log in `stray`, so that it has the records, or retention has deleted them.
/// Replicas may differ at their ends, so another broker's need only begin alike.
bool continuesLogOf(const PartitionDir& stray, const PartitionDir& live, bool isReplicated)
{
    const OffsetSpan old = offsetsAtAGlance(stray);
    const OffsetSpan now = offsetsAtAGlance(live);
    if (now.from >= old.to) {
        return true;
    }
    const OffsetSpan common{std::max(old.from, now.from), std::min(old.to, now.to)};
    if (common.empty()) {
        return false;
    }

    constexpr std::int64_t kFirstRecords = 4;
    const Tri beginsAlike = areSameLogBelow(stray, live, common.from + std::min(common.size(), kFirstRecords));
    return beginsAlike != Tri::No && (now.to >= old.to || (isReplicated && beginsAlike == Tri::Yes));
}

/// Whether the partition belongs on this broker, and the case has the records of all its known replicas.
bool canJudgeStraysOf(const Case& subject, const Broker& broker, const std::string& partition, bool hasLiveDir)
{
    const std::optional<Assignment> assignment = assignmentKnownTo(subject, broker, partition);
    const bool belongsHere = assignment ? assignment->state.hasReplica(broker.nodeId.value_or(-1))
                                        : hasLiveDir && partition != kClusterMetadataDir;
    const auto unseen = unseenReplicasOf(subject, broker.logDirs.front(), partition);
    const auto isUnsent = [&](std::size_t logDir) { return lacksSegments(subject, logDir, partition); };
    return belongsHere && (!unseen || unseen->empty()) && std::ranges::none_of(broker.logDirs, isUnsent);
}

std::optional<StrayRecords> strayRecordsOfPartition(const Case& subject, const Broker& broker,
                                                    const std::string& partition)
{
    const std::map<std::size_t, PartitionDir> own = liveDirsOf(subject, broker.logDirs, partition);
    if (own.size() > 1 || !canJudgeStraysOf(subject, broker, partition, !own.empty())) {
        return std::nullopt;
    }
    const PartitionDir* const successor = own.empty() ? nullptr : &own.begin()->second;
    const std::map<std::size_t, PartitionDir> peers = liveDirsOf(subject, broker.peerLogDirs, partition);

    std::vector<SetAsideDir> strays = setAsideDirsOf(subject, broker.logDirs.front(), partition);
    std::erase_if(strays, [&](const SetAsideDir& each) {
        const auto continuesOnPeer = [&each](const auto& peer) {
            return continuesLogOf(each.files, peer.second, true);
        };
        return each.files.name->state != PartitionDirState::Stray || offsetsAtAGlance(each.files).empty() ||
               (successor != nullptr && continuesLogOf(each.files, *successor, /*isReplicated=*/!peers.empty())) ||
               std::ranges::any_of(peers, continuesOnPeer);
    });
    if (strays.empty()) {
        return std::nullopt;
    }

    const SetAsideDir& largest =
        *std::ranges::max_element(strays, {}, [](const SetAsideDir& each) { return each.files.logBytes(); });
    const std::uint64_t newBytes = successor != nullptr ? successor->logBytes() : 0;
    const bool peersHaveRecords =
        std::ranges::any_of(peers, [](const auto& peer) { return peer.second.logBytes() > 0; });

    // Without a proof of its topic, a stray must neither replace records, nor bring back those of a deleted topic.
    const bool isProven = isOfCurrentTopic(subject, broker, partition, largest.files) == Tri::Yes;
    const bool needsNoProof = newBytes == 0 && !predatesDeletionOfTopic(largest.files, broker.cluster.get());
    const bool mayReplaceSuccessor = needsNoProof || (isProven && newBytes < largest.files.logBytes());
    return StrayRecords{.partition = partition,
                        .logDir = largest.logDir,
                        .dir = largest.files.dir,
                        .offsets = offsetsAtAGlance(largest.files),
                        .hasTopicId = !topicIdOf(largest.files).empty(),
                        .successorLogDir = own.empty() ? std::nullopt : std::optional(own.begin()->first),
                        .successorHasTopicId = successor != nullptr && !topicIdOf(*successor).empty(),
                        .successorHasRecords = newBytes > 0,
                        .isPutBack = !peersHaveRecords && mayReplaceSuccessor};
}

} // namespace

std::vector<SetAsideDir> setAsideDirsOf(const Case& subject, std::size_t logDir, const std::string& partition)
{
    const Broker& broker = subject.brokerOf(logDir);
    std::vector<SetAsideDir> dirs;
    for (const std::size_t disk : broker.logDirs) {
        const auto names = setAsideNamesIn(*subject.logDirs()[disk].directory);
        for (auto [name, end] = names->equal_range(partition); name != end; ++name) {
            std::optional<PartitionDir> files = glanceWithoutRoot(subject, disk, name->second);
            if (files && files->logBytes() > 0 && isOfCurrentTopic(subject, broker, partition, *files) != Tri::No) {
                dirs.push_back({.logDir = disk, .files = std::move(*files)});
            }
        }
    }
    return dirs;
}

std::vector<StrayRecords> strayRecordsOf(const Case& subject, const Broker& broker)
{
    std::set<std::string> partitions;
    for (const auto& logDir : subject.directoriesOf(broker.logDirs)) {
        const auto names = setAsideNamesIn(*logDir);
        for (const auto& [partition, dir] : *names) {
            if (dir.ends_with("-stray")) {
                partitions.insert(partition);
            }
        }
    }

    std::vector<StrayRecords> all;
    for (const std::string& partition : partitions) {
        if (std::optional<StrayRecords> stray = strayRecordsOfPartition(subject, broker, partition)) {
            all.push_back(std::move(*stray));
        }
    }
    return all;
}

} // namespace core
