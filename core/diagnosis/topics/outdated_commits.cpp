#include "core/diagnosis/topics/outdated_commits.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/offsets/make_account.h"

namespace core {

namespace {

/// The offset after the last one that is lost or was not sent; 0 if there is none.
Offset endOfLostOffsets(const PartitionDir& partition, const GapCauses& causes, const RunContext& context)
{
    // Once the broker has run again, new records can have the offsets that were given up.
    const bool hasFreshRepair = causes.givenUp.fresh && !causes.givenUp.offsets.empty();
    Offset end = hasFreshRepair ? causes.givenUp.offsets.spans().back().to : Offset{0};
    for (const AccountRange& range : glanceAccount(partition, causes, context).ranges) {
        if (isLostOrNotSent(range.state) && range.unless == AccountRange::Unless::Nothing) {
            end = std::max(end, range.offsets.to);
        }
    }
    return end;
}

bool hasStateFromBefore(const Group& group, Offset offset)
{
    const auto isOlder = [offset](const auto& entry) {
        const auto& [partition, position] = entry;
        return position.writtenAt < offset;
    };
    return group.writtenAt < offset || std::ranges::any_of(group.offsets, isOlder);
}

} // namespace

void markOutdatedGroups(GroupTable& table, const LocalReplicas& replicas, const ClusterState* cluster,
                        const GivenUpOf& givenUpOf, const RunContext& context)
{
    const auto lostEndOf = [&](const PartitionKey& key) {
        const std::optional<PartitionDir> source = replicas.open(key);
        if (!source) {
            return Offset{0};
        }
        GapCauses causes = gapCausesOf(*source, replicas.given(), cluster);
        if (givenUpOf) {
            causes.givenUp = givenUpOf(*source);
        }
        return endOfLostOffsets(*source, causes, context.withoutProgress());
    };

    std::map<PartitionKey, Offset> lostUpTo; // by internal partition
    for (Group& group : table.groups) {
        if (!lostUpTo.contains(group.source)) {
            lostUpTo[group.source] = lostEndOf(group.source);
        }
        const Offset lostEnd = lostUpTo.at(group.source);
        if (lostEnd > Offset{0} && hasStateFromBefore(group, lostEnd)) {
            group.read.intact = false;
        }
    }
}

} // namespace core
