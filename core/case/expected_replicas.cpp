// Finds the replicas that a broker must have and has no directory for.
//   1. Each replica that the metadata or kafka-topics.sh assigns to the broker is looked for in its log dirs.
//   2. For an absent one, absenceOfAssigned() decides in which log dir it belongs. That matters, because a replica on
//      a disk that was not given is not lost, and restoring it elsewhere would give the broker a duplicate.
//   3. Without metadata, the partitions in the high watermark checkpoints are looked for too.
//   4. So are those that the broker's server log names, since a log dir from a backup has old checkpoints.
// An earlier archive of a replaced disk takes the place of the checkpoints that went with it.
//
// Most decisions rest on `disks_`, which compares the given log dirs with the broker's settings and registration:
//   - `disks_.unseen` counts the broker's log dirs that were not given. It has no value if nothing lists them.
//   - `disks_.formatted` has the log dirs that were newly formatted after the broker last ran, as a replaced disk is.
//   - `disks_.byDirectoryId` finds a given log dir by the directory.id in its meta.properties.

#include "core/case/expected_replicas.h"

#include <algorithm>

#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/case/settings/broker_settings.h"
#include "core/case/unsent_files.h"
#include "core/storage/input/lone_file.h"
#include "core/storage/open/repeated_archives.h"

namespace core {

namespace {

ListedLogDir listingOf(const Directory& directory)
{
    const auto root = readRoot(directory);
    Result<LogDirListing> listing = listLogDir(directory);
    const bool isSingleFile = dynamic_cast<const LoneFile*>(&directory) != nullptr;
    if (!root || !listing || isSingleFile) {
        return {};
    }

    ListedLogDir listed{.root = root.value(), .dirs = std::move(listing.value().partitionDirs)};
    std::ranges::sort(listed.dirs);
    if (listed.has(kClusterMetadataDir)) {
        if (const Result<std::vector<DirEntry>> files = directory.names(kClusterMetadataDir)) {
            listed.hasUnusedMetadataDir = !hasFileOfKind(files.value(), FileKind::Log);
            listed.hasQuorumState = hasFileOfKind(files.value(), FileKind::QuorumState);
        }
    }
    return listed;
}

/// Visits each partition of the cluster, by the metadata or else by the output of kafka-topics.sh --describe.
void forEachAssignment(const Case& subject, const ClusterState* cluster,
                       const std::function<void(const std::string& dir, const ClusterPartition&)>& visit)
{
    if (cluster == nullptr) {
        for (const auto& [dir, state] : subject.evidence().partitions) {
            visit(dir, state);
        }
        return;
    }
    for (const auto& [name, id] : cluster->topicIdByName) {
        if (const ClusterTopic* const topic = cluster->topicOfId(id)) {
            for (const auto& [number, state] : topic->partitions) {
                visit(name + '-' + std::to_string(number), state);
            }
        }
    }
}

/// The metadata has no directory IDs before Kafka 3.7, and has two reserved ones for a disk that it does not know.
bool namesOneDisk(const std::string& directoryId)
{
    return !directoryId.empty() && directoryId != kMigratingDirectory && directoryId != kUnassignedDirectory;
}

/// A broker that has had a replica in a log dir has written its high watermark there.
bool hasHighWatermarks(const ListedLogDir& listed)
{
    return !listed.root->highWatermarks.entries.empty();
}

/// Tells whether the partition dir is there with a suffix, as orders-0.ID-delete or orders-0.ID-future.
bool hasRenamedDir(const ListedLogDir& listed, const std::string& dir)
{
    const auto next = std::ranges::lower_bound(listed.dirs, dir + '.');
    return next != listed.dirs.end() && next->starts_with(dir + '.');
}

/// Returns the last thing that any of the broker's log files says about the replica, or null.
const PartitionEvent* lastLoggedEventOf(const Case& subject, const Broker& broker, const std::string& dir)
{
    const PartitionEvent* last = nullptr;
    for (const LogDigest& log : subject.evidence().logs) {
        // A log without a node ID matches a broker without one, and no other.
        if (log.nodeId != broker.nodeId || !log.partitionEvents.contains(dir)) {
            continue;
        }
        const auto& ofReplica = log.partitionEvents.at(dir);
        if (!ofReplica.empty() && (last == nullptr || last->at < ofReplica.back().at)) {
            last = &ofReplica.back();
        }
    }
    return last;
}

class AbsenceSearch {
public:
    AbsenceSearch(const Case& subject, const Broker& broker, const ClusterState* cluster, const Listings& listings)
        : case_(subject)
        , broker_(broker)
        , cluster_(cluster)
        , listings_(listings)
        , disks_(disksOf(subject, broker, cluster))
    {
    }

    AbsentReplicas run() &&
    {
        // This must come first, because absenceOfAssigned() reads it.
        found_.unused = broker_.nodeId && !broker_.running &&
                        std::ranges::all_of(broker_.logDirs, [this](std::size_t i) { return isUnused(i); });

        forEachAssignment(case_, cluster_, [this](const std::string& dir, const ClusterPartition& state) {
            // No replica is assigned to -1. So a broker without an ID never gets to addAssigned(), which dereferences
            // the ID.
            if (state.hasReplica(broker_.nodeId.value_or(-1)) && isAbsent(dir)) {
                addAssigned(dir, state);
            }
        });
        for (const std::size_t logDir : broker_.logDirs) {
            for (const Directory* const oldDisk : replacedDisksOf(*case_.logDirs()[logDir].directory)) {
                addOfReplacedDisk(logDir, listingOf(*oldDisk));
            }
        }
        if (cluster_ == nullptr) {
            for (const std::size_t logDir : broker_.logDirs) {
                addCheckpointed(logDir);
            }
            if (doesServerLogApply()) {
                addLogged();
            }
        }

        // `logDirs` says where a replica would belong, and not that it must be restored. So it includes the Lingering
        // ones, which get no finding of their own. If the user brings a copy of such a partition, `repair --replica`
        // accepts it for that log dir (replica_copies.cpp). `merge` lists the replica as absent there
        // (replica_collector.cpp).
        for (const auto& [dir, absence] : found_.all) {
            if (absence.kind != Absence::Kind::Elsewhere) {
                found_.logDirs.emplace(dir, absence.logDir);
            }
        }
        return std::move(found_);
    }

private:
    using Kind = Absence::Kind;

    /// The names come from files, and must not lead out of the log dir. A directory that was not sent is not absent.
    bool isAbsent(const std::string& dir) const
    {
        return dir.find('/') == std::string::npos && !hasPartition(broker_, listings_, dir) &&
               !isPartitionDirNotSent(case_, broker_, dir);
    }

    /// Tells whether the settings or the metadata list a log dir of the broker that was not given.
    bool lacksListedDisks() const { return disks_.unseen.value_or(0) > 0; }

    /// Tells whether a checkpoint of the log dir names a partition that no repair has written there.
    bool hasEntriesOfBroker(std::size_t logDir, std::span<const PartitionOffset> entries) const
    {
        return std::ranges::any_of(entries, [&](const PartitionOffset& entry) {
            const std::string dir = entry.topic + '-' + std::to_string(entry.partition);
            return std::ranges::none_of(case_.logDirs()[logDir].changes, [&dir](const KnownChange& each) {
                return !each.isPacked && std::ranges::count(each.dirs, dir) > 0;
            });
        });
    }

    /// A restore writes high watermarks too. If it has written all partitions, only the cleaner's checkpoint file
    /// tells, which a broker creates at its first startup.
    bool hasHighWatermarksOfBroker(std::size_t logDir) const
    {
        const ListedLogDir& listed = listings_.at(logDir);
        const auto isOfCleaner = [](const NamedFile& file) { return file.entry.name == kCleanerPointFile; };
        return hasEntriesOfBroker(logDir, listed.root->highWatermarks.entries) ||
               (hasHighWatermarks(listed) && std::ranges::any_of(listed.root->files, isOfCleaner));
    }

    /// Tells whether no broker has run on the log dir since it was formatted. It must have no high watermarks of one,
    /// and with metadata it must also be either bare or newly formatted, as defined below. A repair may have restored
    /// some of its replicas since, so partition dirs alone do not prove a use.
    bool isUnused(std::size_t logDir) const
    {
        const ListedLogDir& listed = listings_.at(logDir);
        if (hasHighWatermarksOfBroker(logDir)) {
            return false;
        }
        // The broker may have run with all its replicas on the disk that was not given.
        if (lacksListedDisks()) {
            return false;
        }
        // Without metadata, as in ZooKeeper mode, no registration shows whether the disk is new, so the checkpoints
        // decide. Recovery points show a use too, except those of partitions that a repair has written.
        //
        // A __cluster_metadata-0 shows a KRaft node whose metadata is not at hand, and which may have run here. That is
        // cautious if the directory has no segments: formatting leaves it so, but so does a loss of its files.
        if (cluster_ == nullptr) {
            const bool hasFlushedLogs = hasEntriesOfBroker(logDir, listed.root->recoveryPoints.entries);
            return !hasFlushedLogs && !listed.has(kClusterMetadataDir);
        }

        // A log dir is bare if it has no directory, or only the __cluster_metadata-0 without segments that formatting
        // can leave. If that directory has segments, this may be a metadata.log.dir, or all that was collected of a
        // used log dir.
        const std::size_t dirsAfterFormatting = listed.hasUnusedMetadataDir ? 1 : 0;
        const bool isBare = listed.dirs.size() == dirsAfterFormatting;
        // A log dir with restored partitions is not bare, and is known by its new ID. A quorum-state file shows that a
        // node has started on it after all.
        const bool isNewlyFormatted = std::ranges::count(disks_.formatted, logDir) > 0 && !listed.hasQuorumState;
        return isBare || isNewlyFormatted;
    }

    /// For a replica that is assigned to the broker, returns the absence from the first log dir whose high watermark
    /// checkpoint names it. The kind is Assigned, since the checkpoint only tells the place. Checkpointed is for step
    /// 3, where it is the only evidence.
    std::optional<Absence> absenceByCheckpoint(const std::string& dir) const
    {
        const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
        for (const std::size_t i : broker_.logDirs) {
            if (const auto watermark = listings_.at(i).root->highWatermarks.find(name.topic, name.partition)) {
                return Absence{.kind = Kind::Assigned, .logDir = i, .highWatermark = watermark};
            }
        }
        return std::nullopt;
    }

    /// Returns the absence of a replica whose disk a newly formatted log dir has replaced.
    Absence absenceWithReplacedDisk() const
    {
        // Nothing tells which of several new disks replaces the replica's, so the first is taken. If none is known to
        // be new, the caller has found all log dirs of the broker unused, and any of them will do.
        const std::size_t logDir = disks_.formatted.empty() ? broker_.logDirs.front() : disks_.formatted.front();
        // A log dir can look newly formatted only because the metadata at hand is older than its registration. If it
        // has high watermarks that no restore wrote, the broker has used it, and the replica is an ordinary missing
        // one.
        const bool wasUsed = hasHighWatermarksOfBroker(logDir);
        return {.kind = wasUsed ? Kind::Assigned : Kind::WithItsDisk, .logDir = logDir};
    }

    /// Step 2. `directoryId` is the replica's log dir according to the metadata. Returns nothing for a replica that the
    /// broker has not created yet.
    std::optional<Absence> absenceOfAssigned(const std::string& dir, const std::string& directoryId) const
    {
        std::optional<Absence> byCheckpoint = absenceByCheckpoint(dir);

        // The metadata names one of the given log dirs. The checkpoint of another one is then outdated.
        if (disks_.byDirectoryId.contains(directoryId)) {
            const std::size_t logDir = disks_.byDirectoryId.at(directoryId);
            if (byCheckpoint && byCheckpoint->logDir == logDir) {
                return byCheckpoint;
            }
            return Absence{.kind = Kind::Assigned, .logDir = logDir};
        }

        // The replica went with a replaced disk in two situations. Either the broker has used none of its log dirs. Or
        // some log dir is new, no log dir is known to be left out, and no checkpoint of the old ones names the replica.
        const bool fitsNoOtherDisk = !lacksListedDisks() && !byCheckpoint;
        if (found_.unused || (!disks_.formatted.empty() && fitsNoOtherDisk)) {
            return absenceWithReplacedDisk();
        }

        // orders-0 was moved from /d1 to /d2, and only /d1 was given. The checkpoint of /d1 names orders-0 until the
        // broker writes that file again. So a checkpoint does not count if the metadata names another disk for the
        // replica, and some disk was not given.
        const bool mayHaveMovedAway = lacksListedDisks() && namesOneDisk(directoryId);
        if (byCheckpoint && !mayHaveMovedAway) {
            return byCheckpoint;
        }

        // The broker tells the controller the directory only after it has created the replica. This test comes after
        // the one for a replaced disk, so beside a new disk such a replica is reported as lost, although it may never
        // have existed.
        if (directoryId == kUnassignedDirectory) {
            return std::nullopt;
        }

        // Nothing points at a given log dir, so the replica only belongs here if there surely is no other.
        const bool surelyHasAllDisks = disks_.unseen.has_value() && !lacksListedDisks();
        const bool belongsHere = surelyHasAllDisks && !mayBeOnFailedDisk(directoryId);
        return Absence{.kind = belongsHere ? Kind::Assigned : Kind::Elsewhere, .logDir = broker_.logDirs.front()};
    }

    /// A disk that is offline is not in the broker's registration, and can come back with its replicas.
    bool mayBeOnFailedDisk(const std::string& directoryId) const
    {
        if (cluster_ == nullptr || !namesOneDisk(directoryId)) {
            return false;
        }
        const auto& registrations = cluster_->quorum.brokers;
        const std::int32_t node = *broker_.nodeId;
        return !registrations.contains(node) || std::ranges::count(registrations.at(node).logDirs, directoryId) == 0;
    }

    void addAssigned(const std::string& dir, const ClusterPartition& state)
    {
        const std::int32_t node = *broker_.nodeId;
        if (std::optional<Absence> absence = absenceOfAssigned(dir, state.directoryOf(node))) {
            absence->others = state.replicas;
            std::erase(absence->others, node);
            absence->isBeingAdded = isStillBeingAdded(state, node);
            found_.all.emplace(dir, std::move(*absence));
        }
    }

    void addOfReplacedDisk(std::size_t logDir, const ListedLogDir& oldDisk)
    {
        // A broker that has run on the new disk has created all replicas that it is still assigned.
        if (oldDisk.root == nullptr || hasHighWatermarks(listings_.at(logDir))) {
            return;
        }

        const bool knowsTopics = cluster_ != nullptr && !cluster_->topics.empty();
        for (const PartitionOffset& entry : oldDisk.root->highWatermarks.entries) {
            const std::string dir = entry.topic + '-' + std::to_string(entry.partition);
            const bool isAssignmentKnown = knowsTopics || case_.evidence().partitions.contains(dir);
            if (found_.all.contains(dir)) {
                found_.all.at(dir).highWatermark = entry.offset;
            } else if (!isAssignmentKnown && entry.offset > Offset{0} && oldDisk.has(dir) && isAbsent(dir)) {
                found_.all.emplace(dir, Absence{.kind = Kind::WithItsDisk,
                                                .logDir = logDir,
                                                .highWatermark = entry.offset,
                                                .isOnlyInEarlierArchive = true});
            }
        }
    }

    /// Step 3.
    void addCheckpointed(std::size_t logDir)
    {
        const ListedLogDir& listed = listings_.at(logDir);
        for (const PartitionOffset& entry : listed.root->highWatermarks.entries) {
            const std::string dir = entry.topic + '-' + std::to_string(entry.partition);
            // With a high watermark of 0, nothing shows that the replica ever had a committed record to lose.
            const bool hadRecords = entry.offset > Offset{0};
            // What kafka-topics.sh has described was decided in step 1, and may have left this broker.
            const bool isDescribed = broker_.nodeId && case_.evidence().partitions.contains(dir);
            if (!hadRecords || isDescribed || !isAbsent(dir)) {
                continue;
            }

            // Deleting or moving a replica rewrites the recovery points, and leaves the directory under another name at
            // first. Its high watermark stays for longer.
            const bool mayBeRemovedByBroker =
                hasRenamedDir(listed, dir) || !listed.root->recoveryPoints.find(entry.topic, entry.partition);
            found_.all.emplace(dir, Absence{.kind = mayBeRemovedByBroker ? Kind::Lingering : Kind::Checkpointed,
                                            .logDir = logDir,
                                            .highWatermark = entry.offset});
        }
    }

    /// Tells whether a replica that the server log names last, and does not remove, must be in the given log dirs.
    bool doesServerLogApply() const
    {
        const LogStory* const story = case_.evidence().storyOf(broker_.nodeId, /*alone=*/false);
        if (story == nullptr || story->runs.empty() || broker_.wasRunning()) {
            return false;
        }

        // The files must not be from a later run, which may have deleted the replica. A log has no time zone.
        constexpr std::int64_t kLargestZoneMs = std::int64_t{14} * 60 * 60 * 1000;
        const TimestampMs endOfLog{story->runs.back().to + kLargestZoneMs};
        const auto isOfLaterRun = [endOfLog](const NamedFile& file) {
            return file.entry.name == kHighWatermarkFile && TimestampMs{file.entry.mtimeMs} > endOfLog;
        };
        // Partitions without any checkpoint are most likely a selection of the broker's files, unless a repair
        // has put them on a new disk.
        const auto canBeCompared = [&](std::size_t logDir) {
            const ListedLogDir& listed = listings_.at(logDir);
            const bool wasRepaired = case_.logDirs()[logDir].wasChangedHere();
            const bool isWhole = listed.dirs.empty() || hasHighWatermarks(listed) || wasRepaired;
            return isWhole && std::ranges::none_of(listed.root->files, isOfLaterRun);
        };
        return hasAllDisksOf(*story) && std::ranges::all_of(broker_.logDirs, canBeCompared);
    }

    bool hasAllDisksOf(const LogStory& story) const
    {
        if (disks_.unseen) {
            return !lacksListedDisks();
        }
        if (!story.printed.contains("log.dirs")) {
            return false;
        }
        const std::string_view configured = bareValue(story.printed.at("log.dirs"));
        return std::ranges::count(configured, ',') < std::ssize(broker_.logDirs);
    }

    /// Step 4.
    void addLogged()
    {
        // Any of the broker's log dirs can take the replica. An empty one is most likely where it was.
        const auto countPartitions = [this](std::size_t logDir) { return listings_.at(logDir).dirs.size(); };
        const std::size_t emptiest = std::ranges::min(broker_.logDirs, {}, countPartitions);

        for (const LogDigest& log : case_.evidence().logs) {
            if (log.nodeId != broker_.nodeId) {
                continue;
            }
            for (const auto& [dir, events] : log.partitionEvents) {
                if (!found_.all.contains(dir) && isAbsent(dir) && isExpectedByServerLog(dir)) {
                    const Kind kind = wentWithDisk(dir, emptiest) ? Kind::WithItsDisk : Kind::Lingering;
                    found_.all.emplace(dir, Absence{.kind = kind, .logDir = emptiest, .isOnlyInServerLog = true});
                }
            }
        }
    }

    /// Tells whether a replica that had records can only have been on this log dir, which was formatted since. If a
    /// peer has the partition, the comparison of the replicas judges it.
    bool wentWithDisk(const std::string& dir, std::size_t logDir) const
    {
        const auto hasIt = [&](std::size_t peer) {
            return entryOrNone(*case_.logDirs()[peer].directory, dir).has_value();
        };
        return std::ranges::count(disks_.formatted, logDir) > 0 && !hasHighWatermarks(listings_.at(logDir)) &&
               loggedEndOf(case_, broker_, dir) > Offset{0} && std::ranges::none_of(broker_.peerLogDirs, hasIt);
    }

    bool isExpectedByServerLog(const std::string& dir) const
    {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        if (!name || name->state != PartitionDirState::Live || dir == kClusterMetadataDir) {
            return false;
        }
        // What kafka-topics.sh has described was decided in step 1.
        const auto hasItRenamed = [&](std::size_t logDir) { return hasRenamedDir(listings_.at(logDir), dir); };
        if (case_.evidence().partitions.contains(dir) || std::ranges::any_of(broker_.logDirs, hasItRenamed)) {
            return false;
        }
        const PartitionEvent* const last = lastLoggedEventOf(case_, broker_, dir);
        return last != nullptr && last->kind != RunEvent::RemovesLog;
    }

    const Case& case_;
    const Broker& broker_;
    const ClusterState* cluster_;
    const Listings& listings_;
    const BrokerDisks disks_;
    AbsentReplicas found_;
};

} // namespace

bool isStillBeingAdded(const ClusterPartition& state, std::int32_t node)
{
    return std::ranges::count(state.adding, node) > 0 && std::ranges::count(state.isr, node) == 0;
}

bool ListedLogDir::has(const std::string& dir) const
{
    return std::ranges::binary_search(dirs, dir);
}

Listings listingsOf(const Case& subject, const std::vector<std::size_t>& logDirs)
{
    Listings listings;
    for (const std::size_t i : logDirs) {
        listings[i] = listingOf(*subject.logDirs()[i].directory);
    }
    return listings;
}

bool hasPartition(const Broker& broker, const Listings& listings, const std::string& dir)
{
    return std::ranges::any_of(broker.logDirs, [&](std::size_t i) { return listings.at(i).has(dir); });
}

AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster,
                              const Listings& listings)
{
    // A log dir that cannot be listed may have any replica, and is reported as unreadable elsewhere.
    const bool areAllListed =
        std::ranges::all_of(broker.logDirs, [&](std::size_t i) { return listings.at(i).root != nullptr; });
    return areAllListed ? AbsenceSearch(subject, broker, cluster, listings).run() : AbsentReplicas();
}

AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster)
{
    return absentReplicas(subject, broker, cluster, listingsOf(subject, broker.logDirs));
}

std::optional<Offset> loggedEndOf(const Case& subject, const Broker& broker, const std::string& dir)
{
    const PartitionEvent* const last = lastLoggedEventOf(subject, broker, dir);

    // An earlier log end offset no longer holds once the replica was removed or created anew.
    const bool showsEnd = last != nullptr && (last->kind == RunEvent::LoadsLog || last->kind == RunEvent::ShowsLogEnd);
    return showsEnd ? std::optional(Offset{last->end}) : std::nullopt;
}

bool areLoggedEndsFinal(const Case& subject, const Broker& broker)
{
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, subject.brokers().size() == 1);
    if (story == nullptr) {
        return false;
    }

    // Later starts have failed on the empty disk, or run without it.
    const auto hadAllDisks = [story](const LoggedRun& run) { return run.from <= story->lastGoodStart.time; };
    const auto last = std::find_if(story->runs.rbegin(), story->runs.rend(), hadAllDisks);
    if (last == story->runs.rend() || last->end != LoggedRun::End::ShutDown) {
        return false;
    }
    const auto tookDiskOffline = [&](const LogMatch& match) {
        return match.ending && match.ending->at > story->lastGoodStart && match.ending->at.time <= last->to;
    };
    return std::ranges::none_of(story->matches, tookDiskOffline);
}

std::map<std::int32_t, std::int64_t> replicaCounts(const Case& subject, const ClusterState* cluster)
{
    std::map<std::int32_t, std::int64_t> counts;
    forEachAssignment(subject, cluster, [&counts](const std::string&, const ClusterPartition& state) {
        for (const std::int32_t node : state.replicas) {
            ++counts[node];
        }
    });
    return counts;
}

} // namespace core
