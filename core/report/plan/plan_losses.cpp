// A plan lists the changes of a repair, and announces what they lose as LostRanges. LossLister::add() sorts these: lost
// offsets become rows of `summary_.lost`, and any other loss becomes an entry of `summary_.otherLosses`.
//
// An account says what had become of every offset of a replica before the repair, as ranges with a state such as
// readable or corrupt. The rows are split by that state. A restore copies batches from another replica, and a salvage
// rewrites a segment without its corrupt bytes.

#include "core/report/plan/plan_losses.h"

#include <algorithm>
#include <tuple>

#include "core/diagnosis/affected/affected_details.h"
#include "core/io/path.h"
#include "core/report/plan/listed_in_plan.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

void appendIfNew(std::vector<Text>& texts, const Text& text)
{
    if (std::ranges::find(texts, text) == texts.end()) {
        texts.push_back(text);
    }
}

/// Returns the longest beginning of `span` whose offsets all have the same state in the account.
OffsetSpan beginningInOneState(const Account& account, OffsetSpan span)
{
    const AccountRange* const first = account.at(span.from);
    if (first == nullptr) {
        return span; // an account begins at offset 0, so all of the span lies beyond its end
    }

    Offset end = first->offsets.to;
    while (end < span.to) {
        const AccountRange* const next = account.at(end);
        if (next == nullptr || next->state != first->state) {
            break;
        }
        end = next->offsets.to;
    }
    return {span.from, std::min(end, span.to)};
}

/// An account only counts the corrupt places and gaps of a segment that has very many, as the holes of a readable
/// range. Returns the state of these lost offsets if they are such a hole. A truncation, which loses intact records
/// too, reaches the end of the range instead.
std::optional<OffsetState> stateAsHole(const Account& account, OffsetSpan lost)
{
    const AccountRange* const range = account.at(lost.from);
    const bool hasDamagedHoles = range != nullptr && range->holes > 0 && isDamage(range->holeState);
    if (hasDamagedHoles && lost.to < range->offsets.to && lost.size() <= range->holes) {
        return range->holeState;
    }
    return std::nullopt;
}

/// The dry run of a command such as `truncate` makes no check, and so has no list.
void dateWithoutList(DamagedRecords& row, const RepairPlan& plan)
{
    const Result<PartitionDir> files = glancePartition(diskDirectory(plan.rootPath, /*hasRootFiles=*/false),
                                                       row.partition, std::make_shared<const RootState>());
    if (!files) {
        return;
    }
    const auto previous = timeOfLastRecordIn({Offset{}, row.offsets.from}, files.value(), RunContext());
    const auto next = timestampAt(files.value(), row.offsets.to, RunContext());
    if (previous && (!next || previous <= next)) {
        row.writtenAfter = previous;
        row.writtenBefore = next;
    }
}

} // namespace

LossLister::LossLister(PlanSummary& summary, const AccountsByReplica& accountsBefore)
    : summary_(summary)
    , accountsBefore_(accountsBefore)
{
}

void LossLister::add(const RepairPlan& plan, std::size_t logDir)
{
    // A plan has two lists. `lost` has what the plan itself takes away: records that could be read or salvaged before.
    // `givenUp` has offsets that were corrupt already and are absent afterwards, as when a repaired copy replaces the
    // original. Consumers see the same gap in both cases, so the summary calls both lost.
    std::vector<LostRange> losses = plan.lost;
    losses.insert(losses.end(), plan.givenUp.begin(), plan.givenUp.end());

    std::map<std::string, std::vector<OffsetSpan>> spansByPartition;
    for (const LostRange& lost : losses) {
        // A plan for a single partition need not name it in each loss.
        const std::string partition = lost.dir.empty() ? lastName(plan.partitionPath) : lost.dir;
        if (kindOfLoss(lost) == KindOfLoss::Offsets) {
            spansByPartition[partition].push_back({lost.from, lost.to});
        } else {
            addLossWithoutOffsets(partition, lost);
        }
    }

    for (auto& [partition, spans] : spansByPartition) {
        addLostOffsets(plan, logDir, partition, OffsetSet(std::move(spans)));
    }
    for (const ChangedTransaction& transaction : plan.transactions) {
        appendIfNew(summary_.transactions, transaction.consequence);
    }
}

OffsetSet LossLister::offsetsLostBy(const ReplicaKey& replica) const
{
    const auto lost = lostByReplica_.find(replica);
    return lost != lostByReplica_.end() ? lost->second : OffsetSet();
}

void LossLister::addLossWithoutOffsets(const std::string& partition, LostRange lost)
{
    lost.dir = partition;
    const auto isSameLoss = [&lost](const LostRange& listed) {
        return std::tie(listed.dir, listed.from, listed.bytes, listed.records) ==
               std::tie(lost.dir, lost.from, lost.bytes, lost.records);
    };
    if (std::ranges::any_of(summary_.otherLosses, isSameLoss)) {
        return; // another replica loses the same
    }

    const auto records = static_cast<std::int64_t>(lost.records);
    if (kindOfLoss(lost) == KindOfLoss::OnlyOnThisReplica) {
        summary_.replacedRecords += records;
    } else if (kindOfLoss(lost) == KindOfLoss::RepeatingBatches) {
        summary_.repeatedRecords[partition] += records;
    }
    summary_.otherLosses.push_back(std::move(lost));
}

void LossLister::addLostOffsets(const RepairPlan& plan, std::size_t logDir, const std::string& partition,
                                const OffsetSet& lost)
{
    const ReplicaKey replica{logDir, partition};
    lostByReplica_[replica] = lost;

    // Replicas are matched by the partition's name alone. If the plans cover two clusters that both lose the same
    // offsets of an orders-0, those offsets are listed once.
    OffsetSet& listed = listedByPartition_[partition];
    const OffsetSet unlisted = lost - listed;
    listed = listed | lost;

    const Account noAccount;
    const auto before = accountsBefore_.find(replica);
    const Account& account = before != accountsBefore_.end() ? before->second->account : noAccount;
    for (const OffsetSpan& span : unlisted.spans()) {
        addRows(plan, partition, span, account);
    }
}

/// Adds a row for each state in `lost`, so that intact records are not hidden among corrupt ones.
void LossLister::addRows(const RepairPlan& plan, const std::string& partition, OffsetSpan lost, const Account& account)
{
    OffsetSpan rest = lost;
    while (rest.size() > 0) {
        const OffsetSpan offsets = beginningInOneState(account, rest);
        rest.from = offsets.to;
        if (offsets.to <= account.logStart()) { // retention or DeleteRecords has removed these records before
            continue;
        }

        DamagedRecords row = rangeIn(account, partition, offsets, DamagedRecords::Prospect::GivenUp);
        row.state = stateAsHole(account, offsets).value_or(row.state);
        completeFromList(row, summary_.affected);
        if (accountsBefore_.empty() && summary_.lost.size() < kMostDatedRanges) {
            dateWithoutList(row, plan);
        }
        summary_.lost.push_back(std::move(row));
    }
}

} // namespace core
