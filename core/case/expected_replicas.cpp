#include "core/case/expected_replicas.h"

#include <algorithm>

#include "core/case/broker_disks.h"
#include "core/case/case_evidence.h"
#include "core/input/lone_file.h"

namespace core {

namespace {

ListedLogDir listingOf(const Directory& directory)
{
    const auto root = readRoot(directory);
    Result<LogDirListing> listing = listLogDir(directory);
    if (!root || !listing || dynamic_cast<const LoneFile*>(&directory) != nullptr) {
        return {};
    }
    std::ranges::sort(listing.value().partitionDirs);
    ListedLogDir listed{root.value(), std::move(listing.value().partitionDirs)};
    if (const auto files = listed.has(kClusterMetadataDir) ? directory.names(kClusterMetadataDir) : Error{}) {
        const auto hasFile = [&files](FileKind kind) {
            return std::ranges::any_of(files.value(),
                                       [kind](const DirEntry& file) { return parseFileName(file.name).kind == kind; });
        };
        listed.hasUnusedMetadataDir = !hasFile(FileKind::Log);
        listed.hasQuorumState = hasFile(FileKind::QuorumState);
    }
    return listed;
}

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
        found_.unused = broker_.nodeId && !broker_.running &&
                        std::ranges::all_of(broker_.logDirs, [this](std::size_t i) { return isUnused(i); });
        forEachAssignment(case_, cluster_, [this](const std::string& dir, const ClusterPartition& state) {
            if (state.hasReplica(broker_.nodeId.value_or(-1)) && isAbsent(dir)) {
                addAssigned(dir, state);
            }
        });
        if (cluster_ == nullptr) {
            std::ranges::for_each(broker_.logDirs, [this](std::size_t i) { addCheckpointed(i); });
        }
        for (const auto& [dir, absence] : found_.all) {
            if (absence.kind != Absence::Kind::Elsewhere) {
                found_.logDirs.emplace(dir, absence.logDir);
            }
        }
        return std::move(found_);
    }

private:
    /// The names come from files, and must not lead out of the log dir.
    bool isAbsent(const std::string& dir) const
    {
        return dir.find('/') == std::string::npos && !hasPartition(broker_, listings_, dir);
    }

    /// No broker has run on it since it was formatted, although a repair may have restored some of its replicas. A
    /// metadata log with segments and nothing else may also be a metadata.log.dir, or all that was collected.
    bool isUnused(std::size_t logDir) const
    {
        const ListedLogDir& listed = listings_.at(logDir);
        if (!listed.root->highWatermarks.entries.empty()) {
            return false;
        }
        if (cluster_ == nullptr) {
            return listed.dirs.empty() || !listed.has(kClusterMetadataDir);
        }
        const bool isBare = listed.dirs.size() == (listed.hasUnusedMetadataDir ? 1 : 0);
        const bool isFormatted = std::ranges::count(disks_.formatted, logDir) > 0 && !listed.hasQuorumState;
        return disks_.unseen.value_or(0) == 0 && (isBare || isFormatted);
    }

    /// The log dir whose high watermark checkpoint names the partition.
    std::optional<Absence> checkpointed(const std::string& dir) const
    {
        const PartitionDirName name = parsePartitionDirName(dir).value_or(PartitionDirName());
        for (const std::size_t i : broker_.logDirs) {
            if (const auto watermark = listings_.at(i).root->highWatermarks.find(name.topic, name.partition)) {
                return Absence{.logDir = i, .highWatermark = watermark};
            }
        }
        return std::nullopt;
    }

    /// Nothing for a replica that the broker has not created yet.
    std::optional<Absence> placeOfAssigned(const std::string& dir, const std::string& directoryId) const
    {
        using Kind = Absence::Kind;
        std::optional<Absence> named = checkpointed(dir);
        if (const auto own = disks_.byDirectoryId.find(directoryId); own != disks_.byDirectoryId.end()) {
            return named && named->logDir == own->second ? named : Absence{.logDir = own->second};
        }
        const bool hasAllDisks = disks_.unseen.value_or(0) == 0;
        if (found_.unused || (hasAllDisks && !named && !disks_.formatted.empty())) {
            const std::size_t logDir = (disks_.formatted.empty() ? broker_.logDirs : disks_.formatted).front();
            const bool wasUsed = !listings_.at(logDir).root->highWatermarks.entries.empty();
            return Absence{wasUsed ? Kind::Assigned : Kind::WithItsDisk, logDir};
        }
        // The checkpoint of a disk that a replica has left names it until another one is written there.
        if (named && (hasAllDisks || !namesOneDisk(directoryId))) {
            return named;
        }
        if (directoryId == kUnassignedDirectory) {
            return std::nullopt;
        }
        const bool isHere = disks_.unseen == std::size_t{0} && !mayBeOnFailedDisk(directoryId);
        return Absence{isHere ? Kind::Assigned : Kind::Elsewhere, broker_.logDirs.front()};
    }

    static bool namesOneDisk(const std::string& directoryId)
    {
        return !directoryId.empty() && directoryId != kMigratingDirectory && directoryId != kUnassignedDirectory;
    }

    /// A disk that is offline is not in the broker's registration, and can come back with its replicas.
    bool mayBeOnFailedDisk(const std::string& directoryId) const
    {
        if (cluster_ == nullptr || !namesOneDisk(directoryId)) {
            return false;
        }
        const auto own = cluster_->quorum.brokers.find(*broker_.nodeId);
        return own == cluster_->quorum.brokers.end() || std::ranges::count(own->second.logDirs, directoryId) == 0;
    }

    void addAssigned(const std::string& dir, const ClusterPartition& state)
    {
        const std::int32_t node = *broker_.nodeId;
        if (std::optional<Absence> absence = placeOfAssigned(dir, state.directoryOf(node))) {
            absence->others = state.replicas;
            std::erase(absence->others, node);
            absence->isBeingAdded = isStillBeingAdded(state, node);
            found_.all.emplace(dir, std::move(*absence));
        }
    }

    /// Deleting or moving a replica rewrites the recovery points, and leaves the directory under another name at first.
    void addCheckpointed(std::size_t logDir)
    {
        const ListedLogDir& listed = listings_.at(logDir);
        for (const PartitionOffset& entry : listed.root->highWatermarks.entries) {
            const std::string dir = entry.topic + '-' + std::to_string(entry.partition);
            const bool isDescribed = broker_.nodeId && case_.evidence().partitions.contains(dir);
            if (entry.offset <= Offset{0} || isDescribed || !isAbsent(dir)) {
                continue;
            }
            const auto next = std::ranges::lower_bound(listed.dirs, dir + '.');
            const bool isRenamed = next != listed.dirs.end() && next->starts_with(dir + '.');
            const bool lingers = isRenamed || !listed.root->recoveryPoints.find(entry.topic, entry.partition);
            found_.all.emplace(
                dir, Absence{lingers ? Absence::Kind::Lingering : Absence::Kind::Checkpointed, logDir, entry.offset});
        }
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
    // What cannot be listed is reported as such.
    const bool listed =
        std::ranges::all_of(broker.logDirs, [&](std::size_t i) { return listings.at(i).root != nullptr; });
    return listed ? AbsenceSearch(subject, broker, cluster, listings).run() : AbsentReplicas();
}

AbsentReplicas absentReplicas(const Case& subject, const Broker& broker, const ClusterState* cluster)
{
    return absentReplicas(subject, broker, cluster, listingsOf(subject, broker.logDirs));
}

std::optional<Offset> loggedEndOf(const Case& subject, const Broker& broker, const std::string& dir)
{
    const LogMark* last = nullptr;
    for (const LogDigest& log : subject.evidence().logs) {
        const auto marks = log.marks.find(dir);
        if (log.nodeId == broker.nodeId && marks != log.marks.end() && !marks->second.empty() &&
            (last == nullptr || last->at < marks->second.back().at)) {
            last = &marks->second.back();
        }
    }
    const bool showsEnd = last != nullptr && (last->kind == RunEvent::LoadsLog || last->kind == RunEvent::ShowsLogEnd);
    return showsEnd ? std::optional(Offset{last->end}) : std::nullopt;
}

std::map<std::int32_t, std::int64_t> replicaCounts(const Case& subject, const ClusterState* cluster)
{
    std::map<std::int32_t, std::int64_t> counts;
    forEachAssignment(subject, cluster, [&counts](const std::string&, const ClusterPartition& state) {
        std::ranges::for_each(state.replicas, [&counts](std::int32_t node) { ++counts[node]; });
    });
    return counts;
}

} // namespace core
