#include "core/cluster/merged_groups.h"

#include <algorithm>

#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/io/path.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// Nothing if a replica may have more than its result says. One that runs has grown since, unless it is corrupt.
std::optional<Offset> finalEndOf(const GatheredPartition& partition)
{
    const std::vector<ReplicaState>& replicas = partition.replicas;
    const auto mayGrow = [](const ReplicaState& each) { return each.running && !each.tail.isCorrupt(); };

    // Without an assignment, one intact replica may just be a follower that lags.
    const bool seemsWhole = replicas.size() > 1 || std::ranges::any_of(replicas, &ReplicaState::lostItsEnd);
    const bool hasAll = partition.assignment ? partition.hasAllReplicas() : seemsWhole;
    if (!hasAll || replicas.empty() || partition.hasLeftOutReplica || std::ranges::any_of(replicas, mayGrow)) {
        return std::nullopt;
    }
    return std::ranges::max_element(replicas, {}, &ReplicaState::end)->end;
}

} // namespace

void MergedGroups::addHost(const HostResult& result)
{
    for (const PackedLogDir& logDir : result.logDirs) {
        for (const ListedCommit& position : logDir.info.groups) {
            ListedCommit& furthest = partitions_[position.partition].byGroup[position.group];
            furthest = position.reached >= furthest.reached ? position : furthest;
        }
    }

    for (const AffectedPartition& affected : result.affected.partitions) {
        OffsetSet& correctable = partitions_[affected.name].correctable;
        correctable = correctable | affected.offsetsIn(RecordState::Correctable);
    }

    for (const HostIncident& incident : result.incidents) {
        for (const FindingSet& aside : {kRecordsInStray, kRotatedSegment, kNfsLeftover}) {
            if (isAmong(incident.cause().id, aside)) {
                partitions_[lastName(incident.cause().partition())].hasRecordsAside = true;
            }
        }

        const std::optional<TextArg> committed = incident.cause().evidence.find("committedOffset");
        if (committed && isAmong(incident.cause().id, kGroupBeyondEnd)) {
            Offset& seen = partitions_[lastName(incident.cause().partition())].seenBeyondEnd;
            seen = std::max(seen, Offset{committed->number});
        }
    }
}

void MergedGroups::addPartition(const GatheredPartition& partition)
{
    if (!partitions_.contains(partition.name)) {
        return;
    }

    PartitionGroups& groups = partitions_.at(partition.name);
    const std::optional<Offset> end = finalEndOf(partition);
    groups.isListed = true;
    const bool staysLost = end && !groups.hasRecordsAside && groups.correctable.from(*end).empty();
    groups.nextOffset = staysLost ? end : std::nullopt;
}

Offset MergedGroups::reachedIn(const std::string& partition) const
{
    Offset furthest = seenBeyondEndOf(partition);
    if (partitions_.contains(partition)) {
        for (const auto& [group, position] : partitions_.at(partition).byGroup) {
            furthest = std::max(furthest, position.reached);
        }
    }
    return furthest;
}

Offset MergedGroups::seenBeyondEndOf(const std::string& partition) const
{
    return partitions_.contains(partition) ? partitions_.at(partition).seenBeyondEnd : Offset{};
}

std::set<std::string> MergedGroups::unlistedPartitionsOf(std::int32_t node) const
{
    std::set<std::string> dirs;
    for (const auto& [dir, groups] : partitions_) {
        if (!groups.isListed && !groups.byGroup.empty() && groups.byGroup.begin()->second.onlyReplica == node) {
            dirs.insert(rawName(dir));
        }
    }
    return dirs;
}

Actions MergedGroups::resets(const HostedLogDirs& logDirs) const
{
    constexpr std::size_t kMostResets = 20; // the closing check reports the others

    const std::set<std::int32_t> nodesWithNewDisk = logDirs.nodesWithNewDisk();
    std::vector<GroupReset> all;
    for (const auto& [dir, groups] : partitions_) {
        const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
        for (const auto& [group, position] : groups.byGroup) {
            // A host that has lost its metadata with its disk cannot list what it lacks.
            const bool wentWithDisk = !groups.isListed && nodesWithNewDisk.contains(position.onlyReplica.value_or(-1));
            const std::optional<Offset> end = wentWithDisk ? Offset{0} : groups.nextOffset;
            if (name && end && position.reached > *end && all.size() < kMostResets) {
                const Offset target = std::min(position.committed.value_or(*end), *end);
                all.push_back({rawName(group), position.type, name->topic, name->partition, target});
            }
        }
    }
    return resetSteps(all);
}

} // namespace core
