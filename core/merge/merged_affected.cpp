#include "core/merge/merged_affected.h"

#include <algorithm>

namespace core {

void MergedAffected::addHost(AffectedRecords ofHost)
{
    for (AffectedPartition& partition : ofHost.partitions) {
        std::ranges::move(partition.entries, std::back_inserter(ofHosts_[partition.name]));
    }
}

void MergedAffected::addPartition(const GatheredPartition& partition)
{
    if (!ofHosts_.contains(partition.name)) {
        return;
    }
    const bool isOnOneHost = partition.replicas.size() == 1 && !partition.hasLeftOutReplica;
    AffectedPartition records{.name = partition.name};
    for (const AffectedEntry& entry : ofHosts_.at(partition.name)) {
        const bool isFollowUp = entry.state == RecordState::GivenUp;
        if ((isOnOneHost && !isFollowUp) || entry.state == RecordState::Misindexed) {
            records.add(entry.within(entry.offsets - records.offsets()));
        }
    }
    if (!records.entries.empty()) {
        kept_[partition.name] = std::move(records);
    }
}

std::shared_ptr<const AffectedRecords> MergedAffected::finish() &&
{
    AffectedRecords list;
    for (auto& [name, records] : kept_) {
        list.partitions.push_back(std::move(records));
    }
    return std::make_shared<const AffectedRecords>(std::move(list));
}

} // namespace core
