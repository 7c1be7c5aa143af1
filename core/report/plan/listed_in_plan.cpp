#include "core/report/plan/listed_in_plan.h"

#include <algorithm>
#include <utility>

#include "core/diagnosis/offsets/listed_account.h"

namespace core {

namespace {

DatedSpan listedTimesAt(Offset offset, const AffectedPartition& listed)
{
    if (const AffectedEntry* const entry = listed.at(offset)) {
        for (const DatedSpan& dated : entry->written) {
            if (dated.offsets.contains(offset)) {
                return dated;
            }
        }
    }
    return {};
}

/// A range with too many gaps to list has counted them already.
bool isReadableWithoutLosses(const AccountRange& range)
{
    return range.state == OffsetState::Readable && (range.holes == 0 || range.holeState == OffsetState::Compacted);
}

/// Account::cutOut() has taken the range for compacted if it could, so its neighbours get those holes back.
void giveUpRange(std::vector<AccountRange>& ranges, std::size_t index)
{
    ranges[index].state = OffsetState::GivenUp;
    std::int64_t holes = std::exchange(ranges[index].holes, 0);
    for (const std::size_t beside : {index - 1, index + 1}) {
        if (beside < ranges.size() && isReadableWithoutLosses(ranges[beside])) {
            const std::int64_t returned = std::min(holes, ranges[beside].offsets.size() - ranges[beside].holes);
            ranges[beside].holes += returned;
            holes -= returned;
        }
    }
}

} // namespace

Account offsetsBeforePlan(const PlanSummary::Replica& replica, const AffectedRecords& list)
{
    const std::size_t logDir = replica.before.logDir;
    return accountAsListed(replica.before.account, list.ofReplica(replica.partition(), logDir), logDir);
}

Account offsetsAfterPlan(const PlanSummary::Replica& replica, const AffectedRecords& list)
{
    AffectedPartition left = list.ofReplica(replica.partition(), replica.before.logDir);
    std::erase_if(left.entries, [](const AffectedEntry& each) { return endsIntact(each.after); });
    for (AffectedEntry& entry : left.entries) {
        if (entry.isAboveWatermark) { // the next start makes this loss final, whether the plan removes the end or not
            entry.state = RecordState::GivenUp;
        }
    }
    return accountAsListed(replica.after, left, replica.before.logDir);
}

AffectedPartition unchangedByPlan(const PlanSummary::Replica& replica, const AffectedRecords& list)
{
    AffectedPartition own = list.ofReplica(replica.partition(), replica.before.logDir);
    std::erase_if(own.entries, [](const AffectedEntry& each) { return each.after != StateAfter::Unchanged; });
    return own;
}

void completeFromList(DamagedRecords& range, const AffectedRecords& list)
{
    const AffectedPartition* const listed = list.find(range.partition);
    if (listed == nullptr) {
        return;
    }
    const Offset last = range.offsets.to + -1;
    const AffectedEntry* const entry = listed->at(range.offsets.from);
    range.isUndecodable = entry != nullptr && entry->state == RecordState::Undecodable && entry == listed->at(last);

    if (!range.writtenAfter && !range.writtenBefore) {
        const std::optional<TimestampMs> from = listedTimesAt(range.offsets.from, *listed).first;
        const std::optional<TimestampMs> to = listedTimesAt(last, *listed).last;
        if (from && (!to || from <= to)) { // producers can set times that are out of order
            range.writtenAfter = from;
            range.writtenBefore = to;
        }
    }
}

Account withListedLosses(Account after, const AffectedPartition& ofReplica, const OffsetSet& announced)
{
    const OffsetSet readable = offsetsWhere(after, isReadableWithoutLosses);
    for (const AffectedEntry& entry : ofReplica.entries) {
        const bool staysLost =
            (isLost(entry.state) || entry.state == RecordState::Undecodable) && !endsIntact(entry.after);
        const OffsetSet hidden =
            staysLost ? commonOffsets(commonOffsets(entry.offsets, announced), readable) : OffsetSet();
        for (const OffsetSpan& span : hidden.spans()) {
            for (AccountRange* const range : after.cutOut(span)) {
                giveUpRange(after.ranges, static_cast<std::size_t>(range - after.ranges.data()));
            }
        }
    }
    return after;
}

std::vector<PlanSummary::ReadableLoss> readableLossesOf(const PlanSummary& summary)
{
    constexpr std::size_t kMostReplicas = 20;

    std::map<std::string, std::vector<OffsetSpan>> discardedByPartition;
    for (const DamagedRecords& range : summary.lost) {
        if (range.state == OffsetState::Corrupt) {
            discardedByPartition[range.partition].push_back(range.offsets);
        }
    }

    std::vector<PlanSummary::ReadableLoss> losses;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        const AffectedPartition* const listed = summary.affected.find(replica.partition());
        const bool hasCorruptBytes = replica.before.account.count(OffsetState::Corrupt) > 0;
        if (listed == nullptr || !hasCorruptBytes || losses.size() == kMostReplicas) {
            continue;
        }
        const OffsetSet discarded(discardedByPartition[replica.partition()]);
        const auto own = std::ranges::find(listed->decodable, replica.before.logDir, &ReplicaOffsets::logDir);
        const OffsetSet readable =
            own != listed->decodable.end() ? commonOffsets(discarded, own->offsets) : OffsetSet();
        const OffsetSet unexamined =
            discarded - listed->offsetsIn(RecordState::Gone) - listed->offsetsIn(RecordState::Unverified);

        if (const OffsetSet offered = readable | unexamined; !offered.empty()) {
            losses.push_back({replica.path, {offered.first(), offered.spans().back().to}, readable.size()});
        }
    }
    return losses;
}

} // namespace core
