#include "core/report/plan/plan_losses.h"

#include <algorithm>

#include "core/io/path.h"
#include "core/report/plan/write_times.h"

namespace core {

namespace {

void appendIfNew(std::vector<Text>& texts, const Text& text)
{
    if (std::ranges::find(texts, text) == texts.end()) {
        texts.push_back(text);
    }
}

/// Whether the range of offsets says what is lost. Otherwise only the number of bytes or records does.
bool isLossOfOffsets(const LostRange& lost)
{
    return lost.records == 0 && lost.from < lost.to;
}

Text describeLossWithoutOffsets(const LostRange& lost)
{
    const TextArg from = arg::offset(lost.from.value);
    const TextArg bytes = arg::count(static_cast<std::int64_t>(lost.bytes));
    const auto records = static_cast<std::int64_t>(lost.records);

    if (records == 0) {
        return sentence(CORE_TEXT("core", "lost: %2 bytes from offset %1 on, which hold no complete batch"),
                        {from, bytes});
    }

    // In both remaining cases, other records keep the offsets. Only the loss of repeating batches comes with a size.
    if (lost.bytes > 0) {
        return Text{{CORE_TEXT_N("core", "lost: %n records in batches that repeat offsets before %1 (%2 bytes)"),
                     "lost: %n record in a batch that repeats offsets before %1 (%2 bytes)"},
                    {from, bytes},
                    records};
    }
    return Text{{CORE_TEXT_N("core", "lost: %n records that only this replica has, from offset %1 on"),
                 "lost: %n record that only this replica has, at offset %1"},
                {from},
                records};
}

/// Returns the longest beginning of `span` whose offsets all have the same state in the account.
OffsetSpan beginningInOneState(const Account& account, OffsetSpan span)
{
    const AccountRange* const first = account.at(span.from);
    if (first == nullptr) {
        return span; // all of it lies beyond the account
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
    // To consumers, the offsets that a plan gives up leave the same gap as those that it loses.
    std::vector<LostRange> losses = plan.lost;
    losses.insert(losses.end(), plan.givenUp.begin(), plan.givenUp.end());

    std::map<std::string, std::vector<OffsetSpan>> spansByPartition;
    for (const LostRange& lost : losses) {
        // A plan for a single partition need not name it in each loss.
        const std::string partition = lost.dir.empty() ? lastName(plan.partitionPath) : lost.dir;
        if (isLossOfOffsets(lost)) {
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
    appendIfNew(summary_.otherLosses, line);
}

void LossLister::addLostOffsets(const RepairPlan& plan, std::size_t logDir, const std::string& partition,
                                const OffsetSet& lost)
{
    const ReplicaKey replica{logDir, partition};
    lostByReplica_[replica] = lost;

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
        if (summary_.lost.size() < kMostRangesWithTimes) {
            // The replica that loses the records is asked first. If it is absent, the other replicas can still tell.
            readWriteTimes(row, diskDirectory(plan.rootPath, /*hasRootFiles=*/false));
            readWriteTimes(row, logDirs_);
        }
        summary_.lost.push_back(std::move(row));
    }
}

} // namespace core
