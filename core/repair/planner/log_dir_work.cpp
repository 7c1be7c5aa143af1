#include "core/repair/planner/log_dir_work.h"

#include <algorithm>
#include <set>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/format/file_name.h"
#include "core/repair/plan_changes.h"

namespace core {

LogDirWork::LogDirWork(const Case& subject, const std::shared_ptr<const Directory>& logDir, bool namesPartitions)
    : stage_(logDir)
    , namesPartitions_(namesPartitions)
{
    const std::size_t own = subject.indexOf(logDir.get());
    const Broker& broker = subject.brokerOf(own);
    std::vector<std::size_t> others = broker.logDirs;
    std::erase(others, own);
    others.insert(others.end(), broker.peerLogDirs.begin(), broker.peerLogDirs.end());
    stage_.surround({subject.directoriesOf(others), broker.cluster != nullptr || broker.settings.topics != nullptr});
    made_.after = stage_.overlay();
}

LogDirWork::LogDirWork(const LogDirWork& other)
    : stage_(other.made_.after)
    , namesPartitions_(other.namesPartitions_)
    , made_(other.made_)
    , omissions_(other.omissions_)
{
    stage_.surround(other.stage_.surroundings());
    made_.after = stage_.overlay();
}

bool LogDirWork::add(const std::string& dir, RepairOutcome outcome, bool tentative)
{
    const bool changed = !outcome.notes.empty();
    made_.after = std::move(outcome.after);
    made_.logChanged = made_.logChanged || outcome.logChanged;
    std::ranges::move(outcome.notes, std::back_inserter(made_.notes));
    std::ranges::move(outcome.lost, std::back_inserter(made_.lost));
    std::ranges::move(outcome.transactions, std::back_inserter(made_.transactions));
    if (const auto earlier = omissions_.find(dir);
        earlier != omissions_.end() && (changed || !outcome.omissions.empty())) {
        earlier->second.tentative.clear();
    }
    for (PlanOmission& omission : outcome.omissions) {
        if (namesPartitions_ && !isRootFile(parseFileName(omission.file).kind)) {
            omission.file = joinPath(dir, omission.file);
        }
        (tentative ? omissions_[dir].tentative : omissions_[dir].settled).push_back(std::move(omission));
    }
    if (!dir.empty() && !made_.after->isChanged(dir)) {
        made_.after->forget(dir); // most partitions of a large log dir
    }
    return changed;
}

bool LogDirWork::mayForceRecovery() const
{
    return std::ranges::any_of(made_.notes, [](const RepairNote& note) {
        return note.path == kCleanShutdownFile || note.path == kRecoveryPointFile;
    });
}

void LogDirWork::leaveOut(const std::string& dir, const Error& why)
{
    omissions_[dir].tentative = {{{}, dir, sentence(CORE_TEXT("core", "Left unchanged: %1."), {arg::error(why)})}};
}

void LogDirWork::omit(const std::string& dir, PlanOmission omission)
{
    omissions_[dir].settled.push_back(std::move(omission));
}

bool LogDirWork::hasOmissions(const std::string& dir) const
{
    const auto found = omissions_.find(dir);
    return found != omissions_.end() && !found->second.tentative.empty();
}

Result<RepairPlan> LogDirWork::plan(const std::string& verb, const std::string& command,
                                    const RunContext& context) const
{
    Result<RepairPlan> plan = planChanges(made_, verb, command, context);
    if (!plan) {
        return plan;
    }
    std::vector<PlanOmission> all;
    std::set<std::tuple<std::optional<Offset>, std::string, std::string>> known; // each partition repeats the root's
    for (const auto& each : omissions_) {
        for (const std::vector<PlanOmission>* const some : {&each.second.tentative, &each.second.settled}) {
            std::ranges::copy_if(*some, std::back_inserter(all), [&known](const PlanOmission& omission) {
                return known.emplace(omission.segment, omission.file, english(omission.why)).second;
            });
        }
    }
    plan.value().omissions.insert(plan.value().omissions.begin(), all.begin(), all.end());
    return plan;
}

} // namespace core
