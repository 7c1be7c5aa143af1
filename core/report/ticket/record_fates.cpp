#include "core/report/ticket/record_fates.h"

#include <algorithm>

#include "core/health/verdict/loss_totals.h"

namespace core {

namespace {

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

/// The offsets of the replica that can have this fate.
OffsetSet candidatesFor(RecordFate fate, const ReplicaLane& lane)
{
    const Account& account = lane.account;
    OffsetSet onDisk = offsetsIn(account, OffsetState::Readable) | offsetsIn(account, OffsetState::Present);
    switch (fate) {
    case RecordFate::Gone:
    case RecordFate::Unproven:
        return offsetsIn(account, OffsetState::Corrupt) | offsetsIn(account, OffsetState::Missing);
    case RecordFate::Corrupt:
    case RecordFate::Unverified:
        return offsetsIn(account, OffsetState::Corrupt);
    case RecordFate::GivenUp:
        return offsetsIn(account, OffsetState::GivenUp);
    case RecordFate::Discardable:
        return onDisk;
    case RecordFate::Lacked:
        return offsetsLackedBy(account);
    case RecordFate::Correctable:
        return damagedOffsets(account) - offsetsLackedBy(account);
    case RecordFate::Diverged:
        return commonOffsets(onDisk, offsetsWithHarm(lane.row, Harm::Diverged));
    case RecordFate::Blocked:
        return commonOffsets(onDisk, offsetsWithHarm(lane.row, Harm::Blocked));
    case RecordFate::Misindexed:
        break;
    }
    return commonOffsets(onDisk, offsetsWithHarm(lane.row, Harm::BadIndex));
}

class FateSorter {
public:
    FateSorter(std::vector<ReplicaLane> lanes, const PartitionLoss& loss)
        : loss_(loss)
        , records_{.name = loss.partition, .lanes = std::move(lanes)}
    {
    }

    PartitionRecords sort(const CorruptContent& content) &&
    {
        addLost(content);
        addDiscardable();
        for (const RecordFate fate : {RecordFate::Lacked, RecordFate::Correctable, RecordFate::Diverged,
                                      RecordFate::Blocked, RecordFate::Misindexed}) {
            const OffsetSet offsets = onAnyLane(fate) - taken_;
            add({fate, offsets, offsets.size(), hasOnlyRecords()});
        }
        countIntact();
        return std::move(records_);
    }

private:
    OffsetSet onAnyLane(RecordFate fate) const
    {
        OffsetSet all;
        for (const ReplicaLane& lane : records_.lanes) {
            all = all | candidatesFor(fate, lane);
        }
        return all;
    }

    /// A replica without records cannot tell, so it does not count against the others.
    bool hasOnlyRecords() const
    {
        return std::ranges::all_of(records_.lanes, [](const ReplicaLane& lane) {
            return lane.account.onlyRecords || candidatesFor(RecordFate::Discardable, lane).empty();
        });
    }

    void add(FatedRecords records)
    {
        taken_ = taken_ | records.offsets;
        if (records.count > 0) {
            records_.fates.push_back(std::move(records));
        }
    }

    void addLost(const CorruptContent& content)
    {
        const LostRecords& lost = loss_.missing;
        const OffsetSet corrupt = commonOffsets(lost.offsets, onAnyLane(RecordFate::Corrupt));
        OffsetSet unverified = commonOffsets(corrupt, content.readable);
        OffsetSet unexamined = corrupt - content.examined - unverified;

        // A log can have more corrupt places than its account lists. Nothing is known about the bytes of the others,
        // so the corrupt records are then not divided.
        std::int64_t unlisted = 0;
        if (!corrupt.empty() && lost.count > lost.offsets.size()) {
            unlisted = lost.count - std::max<std::int64_t>(lost.offsets.size(), 0);
            unexamined = corrupt;
            unverified = {};
        }

        // The three counts add up to the shared figure, even if that is less than the number of offsets.
        const auto unverifiedCount = std::clamp<std::int64_t>(unverified.size(), 0, lost.count);
        const auto unexaminedCount =
            std::clamp<std::int64_t>(unexamined.size(), 0, lost.count - unverifiedCount - unlisted) + unlisted;
        const std::int64_t goneCount = lost.count - unverifiedCount - unexaminedCount;

        const StepsOutcome outcome = loss_.isFinal ? StepsOutcome::NeedsBackup : StepsOutcome::NeedsReplicaOrBackup;
        const StepsOutcome ofAbsent = loss_.mayBeHeldOpen ? StepsOutcome::NeedsRescue : outcome;
        add({RecordFate::Gone, lost.offsets - unverified - unexamined, goneCount, loss_.onlyRecords, ofAbsent});
        add({RecordFate::Corrupt, unexamined, unexaminedCount, loss_.onlyRecords, outcome});
        add({RecordFate::Unverified, unverified, unverifiedCount, /*isExact=*/true, StepsOutcome::Exportable});
        add({RecordFate::Unproven, loss_.suspected.offsets, loss_.suspected.count, /*isExact=*/false, ofAbsent});
    }

    /// Log recovery also discards the corrupt batch at which it truncates, and that has a row already.
    void addDiscardable()
    {
        const OffsetSet offsets = loss_.discarded.offsets - taken_;
        const bool includesLost = offsets != loss_.discarded.offsets;
        add({RecordFate::Discardable, offsets, includesLost ? loss_.intactDiscarded : loss_.discarded.count});
    }

    void countIntact()
    {
        const auto isUncounted = [](const AccountRange& range) {
            const bool isUnread = range.state == OffsetState::Present || range.state == OffsetState::NotSent ||
                                  range.state == OffsetState::Tiered;
            return isUnread || range.holes > 0;
        };
        OffsetSet readable;
        for (const ReplicaLane& lane : records_.lanes) {
            if (std::ranges::any_of(lane.account.ranges, isUncounted)) {
                return;
            }
            readable = readable | offsetsIn(lane.account, OffsetState::Readable);
        }
        if (hasOnlyRecords()) {
            records_.intact = (readable - taken_).size();
        }
    }

    const PartitionLoss& loss_;
    PartitionRecords records_;
    OffsetSet taken_; // the offsets that have a fate
};

/// The records of a merged result were not read here, so they are only Present.
Account accountOfRow(const TimelineRow& row)
{
    Account account;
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
    return account;
}

} // namespace

OffsetSet PartitionRecords::worstOffsets() const
{
    OffsetSet worst;
    for (const FatedRecords& each : fates) {
        if (isLost(each.fate) || &each == &fates.front()) {
            worst = worst | each.offsets;
        }
    }
    return worst;
}

PartitionRecords sortRecordsByFate(std::vector<ReplicaLane> lanes, const PartitionLoss& loss,
                                   const CorruptContent& content)
{
    // A replica that was compared but is not in view has no account.
    for (ReplicaLane& lane : lanes) {
        if (lane.account.ranges.empty()) {
            lane.account = accountOfRow(lane.row);
            lane.account.onlyRecords = true; // it cannot tell, so the others decide
        }
    }
    return FateSorter(std::move(lanes), loss).sort(content);
}

PartitionRecords sortRecordsByFate(const std::string& partition, std::span<const TimelineRow> rows)
{
    // A host that has sent no result may have what the others lack, so nothing is called lost.
    PartitionLoss loss{.partition = partition};
    std::vector<ReplicaLane> lanes;
    for (const TimelineRow& row : rows) {
        lanes.push_back({row, accountOfRow(row)});
        loss.discarded.offsets = loss.discarded.offsets | offsetsWithHarm(row, Harm::AtRisk);
    }
    loss.discarded.count = loss.discarded.offsets.size();

    PartitionRecords records = FateSorter(std::move(lanes), loss).sort({});
    for (FatedRecords& each : records.fates) {
        each.isExact = false; // the results count offsets
    }
    return records;
}

OffsetSet offsetsOnLane(const FatedRecords& records, const ReplicaLane& lane)
{
    return commonOffsets(records.offsets, candidatesFor(records.fate, lane));
}

void chooseDrawnPartitions(std::vector<PartitionRecords>& partitions)
{
    // As in the headline, lost records and those that a start discards weigh the same.
    const auto weight = [](const PartitionRecords& partition) {
        double lostOrDiscardable = 0;
        double all = 0;
        for (const FatedRecords& each : partition.fates) {
            const auto count = static_cast<double>(each.count);
            lostOrDiscardable += isLost(each.fate) || each.fate == RecordFate::Discardable ? count : 0;
            all += count;
        }
        return std::pair(lostOrDiscardable, all);
    };
    std::ranges::stable_sort(partitions, std::greater(), weight);

    if (partitions.size() > kMostDrawnPartitions) {
        for (PartitionRecords& each : std::span(partitions).subspan(1)) {
            each.lanes.clear();
        }
    }
}

} // namespace core
