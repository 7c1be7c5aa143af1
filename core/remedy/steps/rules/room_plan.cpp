// The plan takes what costs least first, and stops as soon as it has enough:
//   1. Files that the broker is about to delete anyway, and rotated server logs.
//   2. The current server logs.
//   3. If other files take more space than the topics, the user must look at those.
//   4. Whole replicas that cannot be elected and that the in-sync replicas have intact.
//   5. Whole replicas, moved to another disk. That needs no other broker, but a disk that only the user can name.

#include "core/remedy/steps/rules/room_plan.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/base/shell_word.h"
#include "core/broker/cleanup/retention.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/brokers/full_disk.h"
#include "core/diagnosis/dirs/disk_room.h"
#include "core/diagnosis/inventory/file_system.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/diagnosis/replicas/replica_peers.h"
#include "core/io/path.h"
#include "core/io/path_status.h"

namespace core {

namespace {

/// Files that free less than this share of what is missing are not worth a command.
constexpr std::uint64_t kLeastShareOfMissingBytes = 20;

/// Returns the shell word for a server log, or nothing if log4j would not give a file this name. Such a file is
/// somebody's own, or only looks like a server log. One pattern stands for all rotated files of a log, of which there
/// can be thousands.
std::optional<std::string> wordOfServerLog(const std::string& path)
{
    const std::string name = lastName(path);
    const auto hasDigitAt = [&name](std::size_t pos) {
        return pos < name.size() && name[pos] >= '0' && name[pos] <= '9';
    };
    const bool mayBeSegment = hasDigitAt(0);
    if (mayBeSegment) {
        return std::nullopt;
    }

    constexpr std::string_view kRotated = ".log.";
    const std::size_t suffix = name.find(kRotated);
    if (suffix != std::string::npos && hasDigitAt(suffix + kRotated.size())) {
        return shellPath(joinPath(parentPath(path), name.substr(0, suffix + kRotated.size()))) + "[0-9]*";
    }
    if (name.ends_with(".log") || name.ends_with(".out")) {
        return shellPath(path);
    }
    return std::nullopt;
}

class RoomPlanner {
public:
    RoomPlanner(const Case& subject, const Assessment& assessment, const RoomRequest& request, DiskContents contents)
        : case_(subject)
        , assessment_(assessment)
        , request_(request)
        , broker_(subject.brokerOf(request.logDir))
        , logDir_(*subject.logDirs()[request.logDir].directory)
        , contents_(std::move(contents))
        , fileSystem_(*contents_.inventory.logDirs[request.logDir].fileSystem)
    {
    }

    RoomPlan run() &&
    {
        // A .deleted file can be the last copy of records that are missing, here or on another broker.
        const auto showsLoss = [](const Finding& each) { return provesMissingRecords(each); };
        if (!request_.isInService && std::ranges::none_of(assessment_.findings, showsLoss)) {
            takePendingDeletions();
        }
        takeServerLogs();
        if (freedBytes() < request_.missingBytes) {
            planRest();
        }
        return std::move(plan_);
    }

private:
    struct Candidate {
        std::string dir;
        std::uint64_t bytes = 0;
        std::uint64_t restoreBytes = 0; // that a repair would add, and that are not needed without the replica
    };

    std::uint64_t freedBytes() const
    {
        return plan_.pendingDeletionBytes + plan_.rotatedLogs.bytes + plan_.currentLogs.bytes;
    }

    bool isWorthACommand(std::uint64_t bytes) const
    {
        return bytes > 0 && bytes >= request_.missingBytes / kLeastShareOfMissingBytes;
    }

    void takePendingDeletions()
    {
        std::uint64_t bytes = 0;
        for (const ReplicaInventory& replica : contents_.inventory.replicas) {
            const std::string dir = lastName(replica.place);
            if (replica.logDir != request_.logDir || isLink(dir)) {
                continue;
            }
            const Result<std::vector<DirEntry>> files = logDir_.list(dir);
            if (!files) {
                continue;
            }
            for (const DirEntry& file : files.value()) {
                if (replica.state == PartitionDirState::Delete || file.name.ends_with(".deleted")) {
                    bytes += file.allocated;
                }
            }
        }
        plan_.pendingDeletionBytes = isWorthACommand(bytes) ? bytes : 0;
    }

    void takeServerLogs()
    {
        // A file that the user has named must stay, because the next check names it too.
        std::map<std::string, std::uint64_t> bytesByWord;
        std::set<std::string> named;
        for (const ServerLogFile& log : serverLogsOn(case_.evidence(), fileSystem_.id)) {
            const std::optional<std::string> word = wordOfServerLog(log.path);
            if (!word) {
                continue;
            }
            bytesByWord[*word] += log.bytes;
            const auto isThisLog = [&log](const std::string& path) { return isSameFile(path, log.path); };
            if (std::ranges::any_of(case_.evidence().paths, isThisLog)) {
                named.insert(*word);
            }
        }

        RemovableFiles rotated;
        RemovableFiles current;
        for (const auto& [word, bytes] : bytesByWord) {
            if (!named.contains(word) && isWorthACommand(bytes)) {
                RemovableFiles& files = word.ends_with('*') ? rotated : current;
                files.words.push_back(word);
                files.bytes += bytes;
            }
        }
        plan_.rotatedLogs = std::move(rotated);

        // The current log says what happened, so it only goes if that settles the matter.
        const bool isEnough = freedBytes() >= request_.missingBytes;
        if (!isEnough && freedBytes() + current.bytes >= request_.missingBytes) {
            plan_.currentLogs = std::move(current);
        }
    }

    void planRest()
    {
        const std::uint64_t ofTopics = contents_.use.topicBytes + contents_.use.internalBytes;
        const bool isMostlyOtherFiles = fileSystem_.usedBytes > 2 * ofTopics + freedBytes();
        plan_.rest = RoomPlan::Rest::FindOtherFiles;
        if (request_.isInService) {
            if (!isMostlyOtherFiles) {
                chooseRetention();
            }
            return;
        }

        // A replica that would need a restore is the cheapest to give up, whatever else is on the disk.
        const std::vector<Candidate> all = candidates();
        const std::shared_ptr<const ClusterState> cluster = case_.newestMetadata(broker_, {});
        std::vector<Candidate> removable;
        std::vector<Candidate> movable;
        for (const Candidate& candidate : all) {
            const bool needsRestore = candidate.restoreBytes > 0;
            if ((needsRestore || !isMostlyOtherFiles) && isSafeToRemove(candidate.dir, cluster.get())) {
                removable.push_back(candidate);
            }
            if (!needsRestore && !isMostlyOtherFiles) {
                movable.push_back(candidate);
            }
        }
        if (takeEnoughOf(removable)) {
            plan_.rest = RoomPlan::Rest::RemoveReplicas;
        } else if (takeEnoughOf(movable)) {
            plan_.rest = RoomPlan::Rest::MoveReplicas;
        }
    }

    /// The records of a link are on another disk already.
    bool isLink(const std::string& dir) const
    {
        return isOfKind(joinPath(logDir_.diskPath().value_or(""), dir), PathKind::Link);
    }

    bool isOwnLiveReplica(const ReplicaInventory& replica) const
    {
        return replica.logDir == request_.logDir && replica.state == PartitionDirState::Live &&
               replica.partition >= 0 && !isLink(lastName(replica.place));
    }

    /// Returns those that need a restore, and then the others, each with the largest first.
    std::vector<Candidate> candidates() const
    {
        std::map<std::string, std::uint64_t> restoreBytes;
        for (const GrowingReplica& replica : growingReplicasOf(request_.logDir, assessment_.replicas)) {
            restoreBytes[replica.dir] = replica.bytes;
        }

        std::vector<Candidate> all;
        for (const ReplicaInventory& replica : contents_.inventory.replicas) {
            const std::string dir = lastName(replica.place);
            if (isOwnLiveReplica(replica) && dir != kClusterMetadataDir && replica.figures.bytes > 0) {
                all.push_back({.dir = dir, .bytes = replica.figures.bytes, .restoreBytes = restoreBytes[dir]});
            }
        }
        std::ranges::stable_sort(all, std::greater<>(), [](const Candidate& each) {
            return std::pair(each.restoreBytes > each.bytes / 100, each.bytes);
        });
        return all;
    }

    /// Puts the first few into the plan, if together they free enough. It aims at a margin, because the broker has to
    /// catch up after its start.
    bool takeEnoughOf(const std::vector<Candidate>& offered)
    {
        const std::uint64_t missing = request_.missingBytes - freedBytes();
        RemovableFiles chosen;
        std::uint64_t gained = 0;
        for (const Candidate& candidate : offered) {
            if (gained >= missing + bytesNeededToStart(fileSystem_)) {
                break;
            }
            chosen.words.push_back(candidate.dir);
            chosen.bytes += candidate.bytes;
            gained += candidate.bytes + candidate.restoreBytes;
        }
        if (gained < missing) {
            return false;
        }
        plan_.replicas = std::move(chosen);
        return true;
    }

    /// An empty replica that is elected makes the others truncate to nothing, so this one must be out of every
    /// election. The others must have been read, because the metadata does not say whether their files are intact.
    bool isSafeToRemove(const std::string& dir, const ClusterState* cluster) const
    {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || !broker_.nodeId || isKafkasOwnTopic(name->topic) || !assessment_.coverage.isComplete()) {
            return false;
        }
        const std::optional<Assignment> assignment = assignmentIn(case_, cluster, dir, broker_.settingsOf(name->topic));
        if (!assignment) {
            return false;
        }

        const ClusterPartition& state = assignment->state;
        const auto hasThisBroker = [this](const std::vector<std::int32_t>& nodes) {
            return std::ranges::count(nodes, *broker_.nodeId) > 0;
        };
        const bool canBeElected = assignment->uncleanElection || hasThisBroker(state.isr) || hasThisBroker(state.elr) ||
                                  hasThisBroker(state.lastKnownElr);
        const bool hasEnoughInSync = std::ssize(state.isr) >= std::max<std::int64_t>(assignment->minIsr, 1);
        const bool isBeingReassigned = !state.adding.empty() || !state.removing.empty();
        const auto hasReplicaInCase = [&](std::int32_t node) { return wasReplicaRead(dir, node); };
        return !canBeElected && hasEnoughInSync && !isBeingReassigned &&
               std::ranges::all_of(state.isr, hasReplicaInCase) && othersHaveEverything(dir);
    }

    bool wasReplicaRead(const std::string& dir, std::int32_t node) const
    {
        return std::ranges::any_of(assessment_.accounts, [&](const ReplicaAccount& each) {
            return case_.brokerOf(each.logDir).nodeId == node &&
                   std::ranges::count(broker_.peerLogDirs, each.logDir) > 0 && lastName(each.name) == dir;
        });
    }

    bool othersHaveEverything(const std::string& dir) const
    {
        // The assessment only keeps the partitions whose replicas differ.
        const auto isThisPartition = [&dir](const SurveyedPartition& each) { return each.partition.name == dir; };
        const auto surveyed = std::ranges::find_if(assessment_.replicas, isThisPartition);
        if (surveyed == assessment_.replicas.end()) {
            return true;
        }

        const std::vector<ReplicaState>& replicas = surveyed->partition.replicas;
        for (std::size_t i = 0; i < surveyed->comparison.needs.size(); ++i) {
            const ReplicaNeeds& needs = surveyed->comparison.needs[i];
            const bool isOwn = replicas[i].logDir == request_.logDir;
            const bool isDamagedPeer = !isOwn && needsRestoring(surveyed->partition, surveyed->comparison, i);
            const auto comesFromOwn = [&](const ReplicaFill& fill) {
                const auto hasItToo = [&](const ReplicaState& other) {
                    return other.logDir != request_.logDir && intactUntil(other, fill.offsets.from) >= fill.offsets.to;
                };
                return replicas[fill.source].logDir == request_.logDir && std::ranges::none_of(replicas, hasItToo);
            };
            if (needs.divergedAt || needs.otherTopic || !needs.lost.empty() || isDamagedPeer ||
                std::ranges::any_of(needs.fills, comesFromOwn)) {
                return false;
            }
        }
        return true;
    }

    /// Halves the largest partition that retention applies to.
    void chooseRetention()
    {
        const ReplicaInventory* largest = nullptr;
        for (const ReplicaInventory& replica : contents_.inventory.replicas) {
            const bool deletes = replica.retention != nullptr && replica.retention->deletes;
            const bool isLarger = largest == nullptr || replica.figures.bytes > largest->figures.bytes;
            if (deletes && isLarger && !isKafkasOwnTopic(replica.topic) && isOwnLiveReplica(replica)) {
                largest = &replica;
            }
        }
        if (largest != nullptr && largest->figures.bytes > 0) {
            plan_.topic = largest->topic;
            plan_.retentionBytes = largest->figures.bytes / 2;
            if (tryRetention() && plan_.freedByRetention > 0) {
                plan_.rest = RoomPlan::Rest::LowerRetention;
            }
        }
    }

    /// Retention deletes only whole segments, so a lower limit can free nothing. Returns false if that is unknown.
    bool tryRetention()
    {
        const std::shared_ptr<const Directory>& directory = case_.logDirs()[request_.logDir].directory;
        const Result<std::shared_ptr<const RootState>> root = readRoot(*directory);
        for (const ReplicaInventory& replica : contents_.inventory.replicas) {
            if (replica.topic != plan_.topic || !isOwnLiveReplica(replica)) {
                continue;
            }
            const Result<PartitionDir> files =
                root ? glancePartition(directory, lastName(replica.place), root.value()) : root.error();
            if (!files) {
                return false;
            }
            const Settings settings = broker_.settingsOf(files.value());
            const Result<RetentionForecast> now =
                retentionForecast(files.value(), settings, broker_.timeOf(files.value()), {});
            if (!now) {
                return false;
            }

            RetentionForecast limited = now.value();
            limited.limitBytes = static_cast<std::int64_t>(plan_.retentionBytes);
            limited = forecastAgain(files.value(), settings, std::move(limited));
            plan_.freedByRetention += limited.goingBytes - std::min(limited.goingBytes, now.value().goingBytes);
            plan_.unexpiredRecords += unexpiredRecordsDeleted(now.value(), limited);
        }
        return true;
    }

    const Case& case_;
    const Assessment& assessment_;
    const RoomRequest& request_;
    const Broker& broker_;
    const Directory& logDir_;
    DiskContents contents_;
    FileSystem fileSystem_;
    RoomPlan plan_;
};

} // namespace

RoomPlan planRoom(const Case& subject, const Assessment& assessment, const RoomRequest& request)
{
    std::optional<DiskContents> contents = diskContentsOf(subject, request.logDir, {});
    if (!contents) {
        return {.rest = RoomPlan::Rest::FindOtherFiles};
    }
    return RoomPlanner(subject, assessment, request, std::move(*contents)).run();
}

} // namespace core
