// A plan lists the changes of a repair, and announces what they lose as LostRanges. LossLister::add() sorts these: lost
// offsets become rows of `summary_.lost`, and any other loss becomes a line of `summary_.otherLosses`.
//
// An account says what had become of every offset of a replica before the repair, as ranges with a state such as
// readable or corrupt. The rows are split by that state. A restore copies batches from another replica, and a salvage
// rewrites a segment without its corrupt bytes.

#include "core/report/plan/plan_losses.h"

#include <algorithm>

#include "core/health/replicas/replica_phrases.h"
#include "core/io/path.h"
#include "core/report/plan/write_times.h"

namespace core {

namespace {

/// Returns whether the text was new.
bool appendIfNew(std::vector<Text>& texts, const Text& text)
{
    const bool isNew = std::ranges::find(texts, text) == texts.end();
    if (isNew) {
        texts.push_back(text);
    }
    return isNew;
}

/// What a LostRange stands for. Only the first kind leaves a gap in the offsets.
enum class KindOfLoss : std::uint8_t {
    Offsets,           // the records from `from` up to `to`
    BytesWithoutBatch, // `bytes` that hold no complete batch, such as a partly written one
    RepeatingBatches,  // `records` in `bytes` of valid batches, whose offsets earlier batches have too
    OnlyOnThisReplica  // `records` that a restore drops, such as the diverged end of this replica's log
};

/// A LostRange does not store its kind. `records` is set only if the offsets do not count what is lost, which holds for
/// RepeatingBatches and OnlyOnThisReplica. Of these two, only RepeatingBatches also has `bytes`.
KindOfLoss kindOfLoss(const LostRange& lost)
{
    if (lost.records == 0) {
        return lost.from < lost.to ? KindOfLoss::Offsets : KindOfLoss::BytesWithoutBatch;
    }
    return lost.bytes > 0 ? KindOfLoss::RepeatingBatches : KindOfLoss::OnlyOnThisReplica;
}

/// Words a loss of any kind but Offsets.
Text describeLossWithoutOffsets(const LostRange& lost)
{
    const KindOfLoss kind = kindOfLoss(lost);
    const TextArg from = arg::offset(lost.from.value);
    const TextArg bytes = arg::count(static_cast<std::int64_t>(lost.bytes));
    const auto records = static_cast<std::int64_t>(lost.records);

    if (kind == KindOfLoss::BytesWithoutBatch) {
        return sentence(CORE_TEXT("core", "lost: %2 bytes that start at offset %1 and hold no complete batch"),
                        {from, bytes});
    }

    if (kind == KindOfLoss::RepeatingBatches) {
        return Text{{CORE_TEXT_N("core", "lost: %n records in batches that repeat offsets before %1 (%2 bytes)"),
                     "lost: %n record in a batch that repeats offsets before %1 (%2 bytes)"},
                    {from, bytes},
                    records};
    }
    return Text{{CORE_TEXT_N("core", "lost: %n records that only this replica has, starting at offset %1"),
                 "lost: %n record that only this replica has, at offset %1"},
                {from},
                records};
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

} // namespace

LossLister::LossLister(PlanSummary& summary, const AccountsByReplica& accountsBefore,
                       std::span<const CaseLogDir> logDirs)
    : summary_(summary)
    , accountsBefore_(accountsBefore)
    , logDirs_(logDirs)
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
            addLossWithoutOffsets(plan, partition, lost);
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

void LossLister::addLossWithoutOffsets(const RepairPlan& plan, const std::string& partition, const LostRange& lost)
{
    Text line = describeLossWithoutOffsets(lost);
    const bool planIsOnlyForPartition = joinPath(plan.rootPath, partition) == plan.partitionPath;
    if (!planIsOnlyForPartition) {
        line = sentence(CORE_TEXT("core", "%1 (in %2)"), {arg::text(line), arg::path(partition)});
    }
    if (!appendIfNew(summary_.otherLosses, line)) {
        return; // another replica loses the same
    }

    const auto records = static_cast<std::int64_t>(lost.records);
    if (kindOfLoss(lost) == KindOfLoss::OnlyOnThisReplica) {
        summary_.replacedRecords += records;
    } else if (kindOfLoss(lost) == KindOfLoss::RepeatingBatches) {
        summary_.repeatedRecords[partition] += records;
        // The last of these batches can reach beyond the earlier offsets. Later checks show that gap, and not the rest.
        if (lost.from < lost.to) {
            summary_.otherLosses.push_back(
                sentence(CORE_TEXT("core", "These batches also hold %1 of %2, so the log will have a gap there."),
                         {arg::text(offsetsPhrase(OffsetSet({{lost.from, lost.to}}))), arg::path(partition)}));
        }
    }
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

        DamagedRecords row = rangeIn(account, partition, offsets, DamagedRecords::Prospect::GivenUp);
        row.state = stateAsHole(account, offsets).value_or(row.state);
        // Finding the times reads two batches, so later rows have only the times that the account knows.
        if (summary_.lost.size() < kMostRangesWithTimes) {
            // The replica that loses the records is asked first. If it is absent, the other replicas can still tell.
            // The second call does nothing once the row has a time.
            readWriteTimes(row, diskDirectory(plan.rootPath, /*hasRootFiles=*/false));
            readWriteTimes(row, logDirs_);
        }
        summary_.lost.push_back(std::move(row));
    }
}

} // namespace core
