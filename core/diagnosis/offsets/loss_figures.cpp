#include "core/diagnosis/offsets/loss_figures.h"

#include <algorithm>

namespace core {

namespace {

AffectedEntry joinEntriesInFigure(const AffectedPartition& partition, LossFigure figure)
{
    AffectedEntry joined{.isAboveWatermark = figure == LossFigure::Destroyed};
    RecordCount total;
    for (const AffectedEntry& entry : partition.entries) {
        if (isInFigure(entry, figure)) {
            joined.state = total.count() == 0 ? entry.state : joined.state;
            joined.offsets = joined.offsets | entry.offsets;
            total += entry.records();
        }
    }
    joined.count = total.count();
    joined.bound = total.bound();
    return joined;
}

bool discardsOnlyDestroyed(const AffectedPartition& partition)
{
    const AffectedEntry destroyed = joinEntriesInFigure(partition, LossFigure::Destroyed);
    const DiscardAtStart& discard = partition.discard;
    return destroyed.count > 0 && discard.intact == 0 && (discard.offsets - destroyed.offsets).empty();
}

} // namespace

bool isInFigure(const AffectedEntry& entry, LossFigure figure)
{
    if (!entry.isInFigures) {
        return false;
    }
    if (entry.isAboveWatermark) {
        return figure == LossFigure::Destroyed || (figure == LossFigure::Missing && !endsIntact(entry.after));
    }

    switch (entry.state) {
    case RecordState::Gone:
    case RecordState::Corrupt:
    case RecordState::Unverified:
        return figure == LossFigure::Missing || figure == LossFigure::GoneOrCorrupt;
    case RecordState::Unreadable:
        return figure == LossFigure::Missing || figure == LossFigure::Unreadable;
    case RecordState::Unproven:
        return figure == LossFigure::Suspected;
    case RecordState::GivenUp:
        return figure == LossFigure::GivenUp;
    case RecordState::Lacked:
        return figure == LossFigure::Lacked;
    case RecordState::Misindexed:
        return figure == LossFigure::Misindexed;
    default:
        return false;
    }
}

AffectedEntry recordsInFigure(const AffectedPartition& partition, LossFigure figure)
{
    const bool isDiscard = figure == LossFigure::Discarded ||
                           (figure == LossFigure::DiscardedBesidesDestroyed && !discardsOnlyDestroyed(partition));
    if (!isDiscard) {
        return joinEntriesInFigure(partition, figure);
    }
    return {.state = RecordState::Discardable,
            .offsets = partition.discard.offsets,
            .count = partition.discard.count,
            .bound = partition.discard.isUpperBound ? CountBound::UpTo : CountBound::Exact};
}

void FigureSum::join(const FigureSum& other)
{
    *this += other;

    // The list is one vector, so the order of the addresses is that of the names.
    std::vector<const AffectedPartition*> both;
    std::ranges::set_union(partitions, other.partitions, std::back_inserter(both));
    partitions = std::move(both);
}

FigureSum sumOfFigure(const AffectedRecords& list, LossFigure figure)
{
    FigureSum sum;
    for (const AffectedPartition& partition : list.partitions) {
        if (const AffectedEntry records = recordsInFigure(partition, figure); records.count > 0) {
            sum += records.records();
            sum.partitions.push_back(&partition);
        }
    }
    return sum;
}

} // namespace core
