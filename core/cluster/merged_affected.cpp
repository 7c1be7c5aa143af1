#include "core/cluster/merged_affected.h"

#include <algorithm>

#include "core/diagnosis/replica_states/elections.h"
#include "core/report/ticket/partition_records.h"
#include "core/report/ticket/report_damage.h"

namespace core {

namespace {

/// A host that has sent no result may have what the others lack, so nothing is called lost. Results count only offsets,
/// except for those of `counted`, of which a host knows that each has a record.
void addComparedEntries(AffectedPartition& records, std::span<const TimelineRow> rows, const OffsetSet& counted)
{
    for (const auto& [state, harm] :
         {std::pair(RecordState::Discardable, Harm::AtRisk), std::pair(RecordState::Lacked, Harm::Missing),
          std::pair(RecordState::Lacked, Harm::Corrupt), std::pair(RecordState::Diverged, Harm::Diverged)}) {
        for (const TimelineRow& row : rows) {
            const OffsetSet offsets = offsetsWithHarm(row, harm) - records.offsets();
            records.add(
                {state, offsets, offsets.size(), (offsets - counted).empty() ? CountBound::Exact : CountBound::UpTo});
        }
    }
}

} // namespace

void MergedAffected::addHost(AffectedRecords ofHost)
{
    for (AffectedPartition& partition : ofHost.partitions) {
        std::ranges::move(partition.entries, std::back_inserter(ofHosts_[partition.name]));
        if (partition.openEnd) {
            openEndsOfHosts_[partition.name] = *partition.openEnd;
        }
    }
}

void MergedAffected::addPartition(const GatheredPartition& partition, const ReplicaComparison* comparison,
                                  std::span<const Finding> findings)
{
    const auto listed = ofHosts_.find(partition.name);
    const std::span<const AffectedEntry> ofHosts =
        listed != ofHosts_.end() ? listed->second : std::span<const AffectedEntry>();
    OffsetSet counted;
    for (const AffectedEntry& entry : ofHosts) {
        counted =
            entry.bound == CountBound::Exact && entry.count == entry.offsets.size() ? counted | entry.offsets : counted;
    }

    AffectedPartition records{.name = partition.name};
    const auto showsDifference = [](const Finding& each) { return isProblem(each) && each.has(Trait::Replicas); };
    if (comparison != nullptr && std::ranges::any_of(findings, showsDifference)) {
        addComparedEntries(records, comparedRows(partition, *comparison), counted);
    }

    const bool isOnOneHost = partition.replicas.size() == 1 && !partition.hasLeftOutReplica;
    for (const AffectedEntry& entry : ofHosts) {
        const bool isFollowUp = entry.state == RecordState::GivenUp;
        if ((isOnOneHost && !isFollowUp) || entry.state == RecordState::Misindexed) {
            records.add(entry.within(entry.offsets - records.offsets()));
        }
    }

    if (comparison != nullptr && hasLostLastInSyncLog(partition)) {
        records.openEnd = comparison->end;
    } else if (isOnOneHost && openEndsOfHosts_.contains(partition.name)) {
        records.openEnd = openEndsOfHosts_.at(partition.name);
    }
    if (!records.entries.empty() || records.openEnd) {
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
