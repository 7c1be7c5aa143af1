#include "core/report/ticket/partition_records.h"

#include <algorithm>

namespace core {

namespace {

/// The offsets of a compared replica that can be in this state.
OffsetSet candidatesOnRow(RecordState state, const ReplicaLane& lane)
{
    if (isLost(state) || state == RecordState::Lacked) {
        return damagedOffsets(lane.account);
    }
    const OffsetSet onDisk = offsetsIn(lane.account, OffsetState::Present);
    if (state == RecordState::Diverged) {
        return commonOffsets(onDisk, offsetsWithHarm(lane.row, Harm::Diverged));
    }
    return state == RecordState::Discardable ? onDisk : OffsetSet();
}

} // namespace

bool PartitionRecords::isAmongWorst(const AffectedEntry& entry) const
{
    return isLost(entry.state) || entry.state == entries.front().state;
}

OffsetSet PartitionRecords::worstOffsets() const
{
    OffsetSet worst;
    for (const AffectedEntry& each : entries) {
        worst = isAmongWorst(each) ? worst | each.offsets : worst;
    }
    return worst;
}

ReplicaLane laneOfComparedRow(const TimelineRow& row)
{
    Account account{.onlyRecords = true}; // it cannot tell, so the other replicas decide
    const auto mark = [&account](const OffsetSet& offsets, OffsetState state) {
        for (const OffsetSpan& span : offsets.spans()) {
            for (AccountRange* const range : account.cutOut(span)) {
                range->state = state;
            }
        }
    };
    mark(OffsetSet({OffsetSpan{Offset{}, Offset{row.from}}}), OffsetState::Deleted);
    mark(OffsetSet({OffsetSpan{Offset{row.from}, Offset{row.to}}}), OffsetState::Present);
    mark(offsetsWithHarm(row, Harm::Missing), OffsetState::Missing);
    mark(offsetsWithHarm(row, Harm::Corrupt), OffsetState::Corrupt);
    return {row, std::move(account)};
}

OffsetSet offsetsOnLane(const AffectedEntry& entry, const ReplicaLane& lane)
{
    if (entry.state == RecordState::GivenUp) {
        return commonOffsets(entry.offsets, offsetsIn(lane.account, OffsetState::GivenUp));
    }
    return lane.logDir ? entry.offsetsOn(*lane.logDir).below(lane.account.end())
                       : commonOffsets(entry.offsets, candidatesOnRow(entry.state, lane));
}

OffsetSet offsetsWithHarm(const TimelineRow& row, Harm harm)
{
    std::vector<OffsetSpan> spans;
    for (const HarmedRange& range : row.ranges) {
        if (range.harm == harm && range.endKnown) {
            spans.push_back({Offset{range.from}, Offset{range.to}});
        }
    }
    return OffsetSet(std::move(spans));
}

std::size_t chooseDrawnPartitions(std::vector<PartitionRecords>& partitions)
{
    std::ranges::stable_sort(partitions, std::greater(), &AffectedPartition::weight);
    const std::size_t drawn = std::min(partitions.size(), kMostPicturesOfRows);
    for (PartitionRecords& each : std::span(partitions).subspan(drawn)) {
        each.lanes.clear();
    }
    return drawn;
}

} // namespace core
