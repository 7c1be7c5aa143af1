// A broker moves a replica by filling a "-future" directory in the destination. When that has caught up, it becomes
// the live directory and the source is renamed to "-delete". So the directories show how far a move has come.
//
// MovePlanner writes the reassignment that asks for such moves. A reassignment has to repeat the partition's whole
// replica list, and an outdated list would move replicas between brokers. So a partition is planned only if its list
// is known. verifyMoves() compares a reassignment with the directories, and reads the replicas that have arrived.

#include "core/remedy/capacity/move.h"

#include <algorithm>
#include <map>
#include <numeric>

#include "core/base/kafka_names.h"
#include "core/base/release_rules.h"
#include "core/base/shell_word.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/copy_tree.h"
#include "core/io/file_writer.h"
#include "core/io/path.h"
#include "core/io/path_status.h"
#include "core/io/system.h"
#include "core/storage/segment/walk.h"

namespace core {
namespace {

/// The directories of one partition on a broker.
struct ReplicaDirs {
    std::vector<const PartitionStorage*> live;
    std::vector<const PartitionStorage*> deleted;
    const PartitionStorage* future = nullptr;
};

std::map<PartitionKey, ReplicaDirs> replicaDirsOf(const Storage& storage)
{
    std::map<PartitionKey, ReplicaDirs> all;
    for (const PartitionStorage& partition : storage.partitions) {
        if (!partition.name || partition.topic() == kMetadataTopic) {
            continue;
        }
        ReplicaDirs& dirs = all[{partition.topic(), partition.name->partition}];
        if (partition.state() == PartitionDirState::Live) {
            dirs.live.push_back(&partition);
        } else if (partition.state() == PartitionDirState::Future) {
            dirs.future = &partition;
        } else if (partition.state() == PartitionDirState::Delete) {
            dirs.deleted.push_back(&partition);
        }
    }
    return all;
}

Status requireOneBroker(const Storage& storage)
{
    if (!storage.errors.empty()) {
        return storage.errors.front();
    }
    for (const StorageDir& dir : storage.logDirs) {
        const StorageDir& first = storage.logDirs.front();
        // A log dir in an archive has no freeBytes. The code below relies on both values.
        if (!dir.broker.nodeId || !dir.freeBytes) {
            return makeError(Errc::Refused, TR("%1 is not a log directory on disk with a broker ID in meta.properties"),
                             {arg::path(dir.path)});
        }
        if (dir.broker.nodeId != first.broker.nodeId || dir.broker.clusterId != first.broker.clusterId) {
            return makeError(Errc::Refused, TR("%1 and %2 belong to different brokers"),
                             {arg::path(first.path), arg::path(dir.path)});
        }
    }
    return Done{};
}

/// The replica list of a partition: the one that the user has `given`, or else that of a complete metadata log. Empty
/// if it is unknown, in flux, or contradicted by the metadata log of a running broker.
std::vector<std::int32_t> currentReplicas(const StorageDir& dir, const PartitionKey& key, const Reassignment& given)
{
    // A metadata record that had to be skipped may have changed the replicas, so such a log is not used.
    const ClusterTopic* const topic = dir.broker.cluster != nullptr && dir.broker.cluster->skippedCount == 0
                                          ? dir.broker.cluster->topicNamed(key.topic)
                                          : nullptr;
    const ClusterPartition* const logged =
        topic != nullptr ? dir.broker.cluster->partitionOf(topic->id, key.partition) : nullptr;

    const auto described = given.find(key);
    if (described == given.end()) {
        return logged != nullptr ? logged->replicas : std::vector<std::int32_t>();
    }
    // A held .lock shows that the broker runs. Only then is its metadata log known to be current.
    const bool outdated =
        logged != nullptr && dir.root->lock == LockState::Held && logged->replicas != described->second.replicas;
    return outdated || described->second.reassigning ? std::vector<std::int32_t>() : described->second.replicas;
}

/// The broker rejects a replica that is to be placed in one of its cordoned.log.dirs (KIP-1066).
bool isCordoned(const StorageDir& dir)
{
    const std::string* const id = dir.root->meta ? dir.root->meta->find("directory.id") : nullptr;
    if (id == nullptr || dir.broker.cluster == nullptr) {
        return false;
    }
    const auto own = dir.broker.cluster->quorum.brokers.find(*dir.broker.nodeId);
    return own != dir.broker.cluster->quorum.brokers.end() && std::ranges::count(own->second.cordonedDirs, *id) > 0;
}

ReplicaMove moveInProgress(const PartitionKey& key, const ReplicaDirs& dirs)
{
    ReplicaMove move{
        .key = key, .to = dirs.future->logDir, .state = MoveState::Copying, .copiedBytes = dirs.future->use.logBytes};
    if (!dirs.live.empty()) {
        const PartitionStorage& source = *dirs.live.front();
        move.from = source.logDir;
        move.bytes = source.use.logBytes;
        if (source.end.nextOffset && dirs.future->end.nextOffset) {
            move.offsetLag = std::max<std::int64_t>(*source.end.nextOffset - *dirs.future->end.nextOffset, 0);
        }
    }
    return move;
}

/// Adds the move to the plan, and shifts its bytes between the log dirs.
void recordMove(MovePlan& plan, const ReplicaMove& move)
{
    if (move.from && move.bytes) {
        plan.bytesAfter[*move.from] -= *move.bytes;
        plan.bytesAfter[move.to] += *move.bytes;
    }
    plan.moves.push_back(move);
}

MovePlan emptyMovePlan(const Storage& storage)
{
    MovePlan plan;
    plan.bytesBefore.resize(storage.logDirs.size());
    for (const PartitionStorage& partition : storage.partitions) {
        plan.bytesBefore[partition.logDir] += partition.state() == PartitionDirState::Live ? partition.use.logBytes : 0;
    }
    plan.bytesAfter = plan.bytesBefore;
    return plan;
}

/// Plans greedily. A log dir's load is its bytes divided by what it could hold, so disks of different sizes fill
/// evenly. Named or drained replicas go to the log dir with the least load. Balancing repeats one move from a fuller
/// log dir to an emptier one until none helps. Moves that are in progress count as done.
class MovePlanner {
public:
    MovePlanner(const Storage& storage, const MoveRequest& request)
        : storage_(storage)
        , request_(request)
        , plan_(emptyMovePlan(storage))
        , movable_(storage.logDirs.size())
    {
    }

    MovePlan run()
    {
        measureDisks();
        findMovable();
        if (isBalancing()) {
            while (balanceOnce()) {
            }
        } else {
            placeAll();
        }
        summarize();
        return std::move(plan_);
    }

private:
    using BySize = std::multimap<std::int64_t, PartitionKey>;

    bool isBalancing() const { return !request_.drain && request_.partitions.empty(); }
    /// The load after the moves so far, and with `more` bytes.
    double load(std::size_t dir, std::int64_t more = 0) const
    {
        return static_cast<double>(plan_.bytesAfter[dir] + more) / share_[dir];
    }
    /// The bytes that may still be moved to the disk of this log dir.
    std::int64_t& room(std::size_t dir) { return room_[storage_.logDirs[dir].device]; }

    /// Fills share_, room_ and targets_.
    void measureDisks()
    {
        const std::vector<StorageDir>& dirs = storage_.logDirs;
        const std::vector<StorageUse> use = storage_.byLogDir();
        for (std::size_t i = 0; i < dirs.size(); ++i) {
            // Log dirs on one disk get equal shares of its free space and their logs. A share must not be 0.
            std::int64_t available = *dirs[i].freeBytes + 1;
            for (std::size_t other = 0; other < dirs.size(); ++other) {
                available += dirs[other].device == dirs[i].device ? plan_.bytesBefore[other] : 0;
            }
            share_.push_back(static_cast<double>(available) /
                             static_cast<double>(std::ranges::count(dirs, dirs[i].device, &StorageDir::device)));

            // A tenth of the free space is kept. A source is deleted only after its move, so what leaves a disk makes
            // no room.
            room(i) = *dirs[i].freeBytes / 10 * 9;

            if (i != request_.drain && isCordoned(dirs[i])) {
                plan_.notes.push_back(sentence(TR("%1 is in cordoned.log.dirs, so no replicas can be moved to it."),
                                               {arg::path(dirs[i].path)}));
            } else if (!request_.target && use[i].partitions == 1 && dirs[i].directory->list(kClusterMetadataDir)) {
                plan_.notes.push_back(sentence(TR("%1 holds only the metadata log and may not be in "
                                                  "log.dirs, so it is not chosen as a destination."),
                                               {arg::path(dirs[i].path)}));
            } else if (i != request_.drain && i == request_.target.value_or(i)) {
                targets_.push_back(i);
            }
        }
    }

    /// Records the moves in progress, and collects the replicas that the request allows to move.
    void findMovable()
    {
        std::set<PartitionKey> absent = request_.partitions;
        for (const auto& [key, dirs] : replicaDirsOf(storage_)) {
            const bool named = !dirs.live.empty() && absent.erase(key) > 0;
            if (dirs.future != nullptr) {
                const ReplicaMove move = moveInProgress(key, dirs);
                // The part that is already copied is no longer in the free space, so only the rest is reserved.
                room(move.to) -= std::max<std::int64_t>(move.bytes.value_or(0) - *move.copiedBytes, 0);
                recordMove(plan_, move);
            } else if (!dirs.live.empty() && (named || isBalancing() || dirs.live.front()->logDir == request_.drain)) {
                addMovable(key, dirs);
            }
        }
        for (const PartitionKey& key : absent) {
            skip(TR("These log directories do not contain %1."), key);
        }
    }

    void addMovable(const PartitionKey& key, const ReplicaDirs& dirs)
    {
        const PartitionStorage& live = *dirs.live.front();
        const StorageDir& dir = storage_.logDirs[live.logDir];
        const std::vector<std::int32_t> replicas = currentReplicas(dir, key, request_.current);
        if (replicas.empty()) {
            skip(TR("No move is planned for %1, because the replica list is unknown or changing. Pass "
                    "the current output of kafka-topics.sh --describe to seglens move --assignment."),
                 key);
        } else if (dirs.live.size() > 1 || std::ranges::count(replicas, *dir.broker.nodeId) == 0) {
            skip(TR("No move is planned for %1. A partition cannot be moved if it is in two log "
                    "directories or is not assigned to this broker."),
                 key);
        } else if (live.logDir != request_.target) {
            movable_[live.logDir].emplace(live.use.logBytes, key);
        }
    }

    /// Each reason has one note, which names its first few partitions and counts the rest.
    void skip(const char* reason, const PartitionKey& key)
    {
        plan_.complete = false;
        const auto [known, isNew] = skipped_.try_emplace(reason, SkippedPartitions{.note = plan_.notes.size()});
        if (isNew) {
            plan_.notes.emplace_back();
        }

        SkippedPartitions& skipped = known->second;
        skipped.names.push_back(sentence("%1", {arg::name(key.shown())}));
        plan_.notes[skipped.note] = sentence(reason, {listPhrase(skipped.names)});
    }

    void add(const BySize::value_type& replica, std::size_t from, std::size_t to)
    {
        const auto& [bytes, key] = replica;
        const StorageDir& dir = storage_.logDirs[from];
        ReplicaAssignment& assignment = plan_.reassignment[key];
        assignment.replicas = currentReplicas(dir, key, request_.current);
        for (const std::int32_t node : assignment.replicas) {
            assignment.logDirs.push_back(node == dir.broker.nodeId ? storage_.logDirs[to].path : kAnyLogDir);
        }

        room(to) -= bytes;
        plannedBytes_ += bytes;
        recordMove(plan_, {.key = key, .from = from, .to = to, .bytes = bytes});
    }

    /// Places every movable replica, the largest first, each in the log dir that is then the emptiest.
    void placeAll()
    {
        for (std::size_t from = 0; from < movable_.size(); ++from) {
            for (auto each = movable_[from].rbegin(); each != movable_[from].rend(); ++each) {
                const std::int64_t bytes = each->first;
                const PartitionKey& key = each->second;
                std::ranges::stable_sort(targets_, {}, [&](std::size_t dir) { return load(dir, bytes); });
                const auto to =
                    std::ranges::find_if(targets_, [&](std::size_t dir) { return dir != from && room(dir) >= bytes; });
                if (to != targets_.end()) {
                    add(*each, from, *to);
                } else if (targets_.empty()) {
                    skip(TR("No move is planned for %1, because there is no destination."), key);
                } else {
                    skip(TR("No move is planned for %1, because no destination has enough free space."), key);
                }
            }
        }
    }

    /// Plans one move, trying the fullest source and the emptiest destination first. False if no move helps.
    bool balanceOnce()
    {
        std::vector<std::size_t> sources(movable_.size());
        std::iota(sources.begin(), sources.end(), 0);
        std::ranges::stable_sort(sources, {}, [this](std::size_t dir) { return -load(dir); });
        std::ranges::stable_sort(targets_, {}, [this](std::size_t dir) { return load(dir); });
        return std::ranges::any_of(sources, [this](std::size_t from) {
            return std::ranges::any_of(targets_, [&](std::size_t to) { return narrowGap(from, to); });
        });
    }

    /// Moves the replica whose size is closest to what would level the two log dirs.
    bool narrowGap(std::size_t from, std::size_t to)
    {
        constexpr double kTolerated = 0.9; // loads within 10% of each other count as level
        if (load(to) >= load(from) * kTolerated) {
            return false;
        }

        // Moving `ideal` bytes would make the two loads equal. The candidates are the replicas just above and below
        // that size.
        const auto ideal = static_cast<std::int64_t>((load(from) - load(to)) / (1 / share_[from] + 1 / share_[to]));
        BySize& replicas = movable_[from];
        auto best = replicas.upper_bound(std::min(ideal, room(to)));
        const std::int64_t below = best == replicas.begin() ? 0 : std::prev(best)->first;

        // The larger one is taken if it fits, is nearer, and does not just make the destination the full one.
        const auto isBetterThanBelow = [&](std::int64_t above) {
            return above <= room(to) && above - ideal < ideal - below && load(to, above) < load(from) * kTolerated;
        };
        if (best == replicas.end() || !isBetterThanBelow(best->first)) {
            // This also holds if there is no smaller replica, or only an empty one.
            if (below <= ideal / 10'000) { // not worth a move
                return false;
            }
            --best;
        }

        add(*best, from, to);
        replicas.erase(best);
        return true;
    }

    const char* whyNothingIsPlanned() const
    {
        if (!plan_.moves.empty()) {
            return TR("No further moves are planned; some are in progress.");
        }
        if (storage_.logDirs.size() < 2) {
            return TR("To move partitions, at least two log directories of the broker are needed.");
        }
        if (plan_.complete && isBalancing()) {
            return TR("No move would noticeably improve the balance.");
        }
        return TR("No moves are planned.");
    }

    void summarize()
    {
        if (plan_.reassignment.empty()) {
            plan_.summary = sentence(whyNothingIsPlanned());
            return;
        }
        plan_.summary = {{TR_N("Plan: move %n partitions (%1)."), "Plan: move %n partition (%1)."},
                         {arg::size(plannedBytes_)},
                         std::ssize(plan_.reassignment)};

        if (!rulesOf(storage_.logDirs.front().broker.settings.release).reassignsWithoutZooKeeper) {
            plan_.notes.push_back(sentence(TR("The commands need Kafka 2.6 or newer. With older tools, "
                                              "add --zookeeper and leave out --preserve-throttles.")));
        }
        const std::size_t disks = room_.size();
        if (disks < storage_.logDirs.size()) {
            plan_.notes.push_back(
                sentence(TR("Some log directories share a file system, so a move between them frees no space.")));
        }
        if (storage_.logDirs.front().root->lock != LockState::Held) {
            plan_.notes.push_back(
                sentence(TR("No broker is running on these log directories, so the replica lists may be "
                            "out of date. Plan again once the broker is running.")));
        }
        plan_.notes.push_back(sentence(
            TR("The paths must be spelled as in the broker's log.dirs. Plan again after any other reassignment.")));
    }

    const Storage& storage_;
    const MoveRequest& request_;
    MovePlan plan_;
    std::vector<BySize> movable_;                // for each log dir, the replicas that may leave it
    std::vector<double> share_;                  // the bytes that a log dir could hold
    std::map<std::uint64_t, std::int64_t> room_; // by device
    std::vector<std::size_t> targets_;           // the log dirs that may receive replicas
    std::int64_t plannedBytes_ = 0;

    struct SkippedPartitions {
        std::size_t note = 0; // index in the plan's notes
        std::vector<Text> names = {};
    };
    std::map<const char*, SkippedPartitions> skipped_; // by reason
};

/// Reads a replica that is in its destination, and tells whether it is intact and complete.
Result<MoveState> verifyArrived(const Storage& storage, const ReplicaDirs& dirs, const RunContext& context)
{
    const PartitionStorage& moved = *dirs.live.front();
    ASSIGN_OR_RETURN(const PartitionDir partition, storage.open(moved));

    const bool running = partition.root->lock == LockState::Held;
    bool corrupt = false;
    std::optional<Offset> end;
    std::optional<Error> unread;
    const Status walked = walkPartition(
        partition, partition.segments, context,
        [&](const Segment& segment, const WalkBlock& block) {
            for (const DamagedRange& range : block.damage) {
                // The active segment can be preallocated, and a running broker can be in the middle of a write.
                const bool isNormalTail =
                    range.kind == DamageKind::ZeroTail || (running && range.kind == DamageKind::TornTail);
                corrupt |= !segment.isActive() || !isNormalTail;
            }
            return true;
        },
        [&](const Segment& segment, const Result<WalkSummary>& summary) {
            if (!summary) {
                unread = summary.error();
                return false;
            }
            corrupt |= summary.value().badCrc > 0;
            end = summary.value().nextOffset.value_or(segment.base);
            return true;
        });
    if (!walked || unread) {
        return unread ? *unread : walked.error();
    }
    if (corrupt) {
        return MoveState::Corrupt;
    }

    // Until the broker has removed the source's "-delete" directory, its end shows how long the log must be. One with
    // another topic ID is from an earlier topic of the same name.
    const bool shorter =
        !end || end < partition.highWatermark || std::ranges::any_of(dirs.deleted, [&](const PartitionStorage* source) {
            return source->topicId == moved.topicId && source->end.nextOffset > end;
        });
    return shorter ? MoveState::Incomplete : MoveState::Done;
}

Result<ReplicaMove> verifyMove(const Storage& storage, ReplicaMove move, const ReplicaDirs& dirs,
                               const RunContext& context)
{
    if (dirs.future != nullptr) {
        return moveInProgress(move.key, dirs);
    }
    if (dirs.live.size() != 1) {
        move.state = dirs.live.empty() ? MoveState::Missing : MoveState::Duplicate;
        return move;
    }

    move.bytes = dirs.live.front()->use.logBytes;
    if (dirs.live.front()->logDir != move.to) {
        move.from = dirs.live.front()->logDir;
        move.state = MoveState::NotStarted;
        return move;
    }
    ASSIGN_OR_RETURN(move.state, verifyArrived(storage, dirs, context));
    return move;
}

} // namespace

Result<MovePlan> planMoves(const Storage& storage, const MoveRequest& request)
{
    const Status usable = requireOneBroker(storage);
    return usable ? Result<MovePlan>(MovePlanner(storage, request).run()) : usable.error();
}

Result<MovePlan> verifyMoves(const Storage& storage, const Reassignment& planned, const Reassignment& current,
                             const RunContext& context)
{
    RETURN_IF_ERROR(requireOneBroker(storage));

    MovePlan plan = emptyMovePlan(storage);
    std::map<PartitionKey, ReplicaDirs> dirs = replicaDirsOf(storage);
    for (const auto& [key, assignment] : planned) {
        // Only entries that name a log dir for this broker's replica are moves.
        const auto own =
            static_cast<std::size_t>(std::ranges::find(assignment.replicas, *storage.logDirs.front().broker.nodeId) -
                                     assignment.replicas.begin());
        if (own >= assignment.logDirs.size() || assignment.logDirs[own] == kAnyLogDir) {
            continue;
        }
        const std::optional<std::size_t> to = findLogDir(storage, assignment.logDirs[own]);
        if (!to) {
            return makeError(Errc::Refused, TR("the plan's destination %1 is not among the given log directories"),
                             {arg::path(assignment.logDirs[own])});
        }

        ASSIGN_OR_RETURN(ReplicaMove move, verifyMove(storage, {.key = key, .to = *to}, dirs[key], context));
        if (const auto replicas = currentReplicas(storage.logDirs[*to], key, current); replicas.empty()) {
            plan.notes = {sentence(TR("Some replica lists are unknown and were not compared with the plan."))};
        } else if (replicas != assignment.replicas) {
            move.state = MoveState::ReplicasChanged;
        }
        recordMove(plan, move);
    }

    if (plan.moves.empty()) {
        return makeError(Errc::Refused, TR("the plan moves nothing between the log directories of this broker"), {});
    }
    const auto done = std::ranges::count(plan.moves, MoveState::Done, &ReplicaMove::state);
    plan.complete = done == std::ssize(plan.moves);
    plan.summary =
        sentence(TR("Moves completed and verified: %1 of %2."), {arg::count(done), arg::count(std::ssize(plan.moves))});
    return plan;
}

std::optional<std::size_t> findLogDir(const Storage& storage, const std::string& path)
{
    for (std::size_t i = 0; i < storage.logDirs.size(); ++i) {
        if (isSameFile(storage.logDirs[i].path, path)) {
            return i;
        }
    }
    return std::nullopt;
}

Status saveReassignment(const MovePlan& plan, const std::string& file)
{
    if (statusOf(file)) {
        return makeError(Errc::Refused, TR("%1 already exists; choose a new file for the plan"), {arg::path(file)});
    }
    RETURN_IF_ERROR(requireOutsideLogDir(file));
    Status written = writeTextFile(file, reassignmentJson(plan.reassignment) + '\n');
    if (!written) {
        sys::unlink(file);
    }
    return written;
}

std::vector<std::string> moveCommands(const Storage& storage, const std::string& file,
                                      const std::string& bootstrapServer, std::optional<std::uint64_t> throttle)
{
    const std::string tool = "kafka-reassign-partitions.sh --bootstrap-server " + shellWord(bootstrapServer) +
                             " --reassignment-json-file " + shellPath(file);
    std::string verify = "seglens move";
    for (const StorageDir& dir : storage.logDirs) {
        verify += " " + shellPath(dir.path);
    }

    const std::string throttleOption =
        throttle ? " --replica-alter-log-dirs-throttle " + std::to_string(*throttle) : "";
    // Without --preserve-throttles the tool would also remove throttles that someone else has set.
    const char* const preserveOption = throttle ? "" : " --preserve-throttles";
    return {tool + " --execute" + throttleOption, verify + " --verify " + shellPath(file),
            tool + " --verify" + preserveOption};
}

} // namespace core
