#include "core/remedy/steps/rehearsal/repair_bounds.h"

#include <algorithm>

#include "core/diagnosis/adoption/old_replicas.h"
#include "core/diagnosis/copies/checked_account.h"
#include "core/remedy/repair/planner/loss_bound.h"

namespace core {

void addLossesSince(const RepairOutcome& earlier, const RepairOutcome& now, RepairPlan& losses)
{
    std::ranges::copy_if(now.lost, std::back_inserter(losses.lost),
                         [&earlier](const LostRange& range) { return std::ranges::count(earlier.lost, range) == 0; });
    for (std::size_t i = earlier.transactions.size(); i < now.transactions.size(); ++i) {
        losses.transactions.push_back(now.transactions[i]);
    }
}

RepairPlan lossesBetween(const CaseRepair& before, const CaseRepair& after)
{
    const RepairOutcome unchanged;
    RepairPlan losses;
    for (const auto& [logDir, work] : after.work()) {
        addLossesSince(before.work().contains(logDir) ? before.work().at(logDir).made() : unchanged, work.made(),
                       losses);
    }
    return losses;
}

AccountedLoss lossByAccounts(const Assessment& assessment, const std::vector<const Finding*>& problems)
{
    std::set<CaseDir> replicas;
    for (const Finding* const problem : problems) {
        replicas.insert({problem->logDir, lastName(problem->partition())});
    }

    const auto isLost = [](const AccountRange& range) { return isDamage(range.state) && !range.hasCopy(); };
    AccountedLoss loss;
    for (const CaseDir& replica : replicas) {
        const Account* const account = checkedAccountOf(assessment, replica.key());
        const OffsetSet offsets = account != nullptr ? offsetsWhere(*account, isLost) : OffsetSet();
        loss.isAll = loss.isAll && account != nullptr && account->onlyRecords && !offsets.empty();
        for (const OffsetSpan& span : offsets.spans()) {
            loss.losses.lost.push_back({.from = span.from, .to = span.to, .dir = replica.name});
        }
    }
    return loss;
}

void boundRequest(RepairRequest& request, const RepairPlan& losses)
{
    // Nobody reads or pastes hundreds of ranges, so they become one from the first offset to the last.
    constexpr std::size_t kMostRangesOfPartition = 20;
    const std::vector<LossBound> repeats = boundsAllowingRepeats({&losses, 1});
    OffsetsByPartition lost = offsetsLostBy({&losses, 1}, repeats);
    for (auto& [partition, offsets] : lost) {
        if (offsets.spans().size() > kMostRangesOfPartition) {
            offsets = OffsetSet(std::vector{OffsetSpan{offsets.spans().front().from, offsets.spans().back().to}});
        }
    }

    // A range without a name would cover any partition that the command reaches.
    request.onlyOffsets = boundsAllowing(lost);
    for (const LossBound& bound : repeats) {
        request.onlyOffsets.push_back({.partition = lost.size() > 1 ? bound.partition : "", .repeats = bound.repeats});
    }
    for (LossBound& bound : request.onlyOffsets) {
        if (bound.partition.empty() && request.partitions.size() != 1 && parsePartitionDirName(lost.begin()->first)) {
            bound.partition = lost.begin()->first;
        }
    }
}

Case viewingPartitions(const Case& subject, const std::set<std::string>& partitions)
{
    std::map<std::size_t, std::optional<std::vector<std::string>>> inView;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        std::vector<std::string> dirs;
        std::ranges::copy_if(partitions, std::back_inserter(dirs), [&logDir](const std::string& dir) {
            return logDir.viewOf(dir) != nullptr && logDirContains(*logDir.directory, dir);
        });
        if (!dirs.empty()) {
            inView[i] = std::move(dirs);
        }
    }
    return subject.viewing(inView);
}

void rehearseAcceptedLoss(const RepairRequest& request, const Case& subject, const Assessment& assessment,
                          const RunContext& context,
                          const std::function<void(const CaseRepair&, const CaseRepair&)>& use)
{
    const RunContext quiet = context.withoutProgress();
    const RepairEvents noEvents;
    const auto acceptsSomething = [&](const Case& files, const Assessment& ofFiles) {
        const CaseRepair before(files, ofFiles, CaseRepair::Scope::Rehearsal, quiet, noEvents);
        CaseRepair after = before;
        if (!after.apply(request) || lossesBetween(before, after).lost.empty()) {
            return false;
        }
        use(before, after);
        return true;
    };
    if (acceptsSomething(subject, assessment) || !subject.hasLiveCopy()) {
        return;
    }

    // The planner gives up no log end of a broker at work, but the command runs when that broker has stopped.
    const Case stopped = viewingPartitions(subject, request.partitions).asCrashed();
    if (const Result<Assessment> ofStopped = assessForRepair(stopped, request, quiet, noEvents)) {
        acceptsSomething(stopped, ofStopped.value());
    }
}

} // namespace core
