#include "ui/plan/plan_case_work.h"

#include <algorithm>

#include "core/health/replicas/replica_survey.h"
#include "core/repair/planner/plan_case_repair.h"
#include "ui/document/change_work.h"
#include "ui/document/document.h"

namespace ui {

namespace {

/// Where the batches of a donor lie is only known for the files as they were checked.
bool isStillTrue(const core::Assessment& found)
{
    return std::ranges::none_of(found.replicas, [](const core::SurveyedPartition& surveyed) {
        return std::ranges::any_of(surveyed.files, [](const auto& replica) {
            return !replica.files.files.empty() && hasChanged(replica.files);
        });
    });
}

} // namespace

core::Case replicasToRepair(const PlanSource& source)
{
    const core::Case& whole = *source.subject;
    std::vector<std::string> replicas;
    for (const core::CaseLogDir& logDir : whole.logDirs()) {
        for (const std::string& name : source.ofCase.value_or(std::set<std::string>())) {
            replicas.push_back(core::joinPath(logDir.path, name));
        }
    }
    return replicas.empty() ? whole : whole.narrowedTo(replicas);
}

core::Result<PlannedRepair> makeCasePlan(const PlanSource& source, RepairRequest request, core::PlanNotes& notes,
                                         const core::RunContext& context)
{
    const core::Assessment* const found = source.found && isStillTrue(*source.found) ? source.found.get() : nullptr;
    const core::Case subject = found != nullptr ? *source.subject : replicasToRepair(source);
    request.start = subject.given();
    if (std::set<std::string> names = source.ofCase.value_or(std::set<std::string>()); !names.empty()) {
        const auto isExcluded = [&](const std::string& name) { return !request.partitions.contains(name); };
        if (!std::ranges::all_of(names, isExcluded)) {
            std::erase_if(names, isExcluded);
        }
        request.partitions = std::move(names);
    }
    PlannedRepair planned;
    core::RepairEvents events;
    notes.listenTo(events, request, context);
    if (found != nullptr) {
        notes.take(*found, request.partitions);
        events.assessed = {}; // the notes have it
    }
    core::Result<std::vector<core::RepairPlan>> made = core::planCaseRepair(subject, request, context, events, found);
    if (!made) {
        return made.error();
    }
    std::vector<core::RepairPlan>& plans = made.value();
    core::RepairPlan all;
    all.verb = "repair";
    for (const core::RepairPlan& plan : plans) {
        // With --replica, each log dir has a command of its own.
        if (!plan.isEmpty() && !all.command.ends_with(plan.command)) {
            all.command += (all.command.empty() ? "" : " && ") + plan.command;
        }
        const auto logDir = std::ranges::find(subject.logDirs(), plan.rootPath, [](const core::CaseLogDir& each) {
            return each.directory->diskPath().value_or("");
        });
        const std::string name = logDir == subject.logDirs().end() ? plan.rootPath : logDir->path;
        for (core::PlanStep step : plan.steps) {
            step.dir = core::joinPath(name, step.dir);
            all.steps.push_back(std::move(step));
        }
        for (core::PlanOmission omission : plan.omissions) {
            omission.file = core::joinPath(name, omission.file);
            all.omissions.push_back(std::move(omission));
        }
        // Each replica of a partition loses the same offsets.
        std::ranges::copy_if(plan.lost, std::back_inserter(all.lost), [&all](const core::LostRange& lost) {
            return std::ranges::none_of(all.lost, [&lost](const core::LostRange& other) {
                return lost.from < lost.to && other.dir == lost.dir && other.from == lost.from && other.to == lost.to;
            });
        });
        std::ranges::copy(plan.transactions, std::back_inserter(all.transactions));
    }
    std::erase_if(plans, [](const core::RepairPlan& plan) { return plan.isEmpty(); });
    planned.plan = std::make_shared<const core::RepairPlan>(std::move(all));
    planned.parts = std::make_shared<const std::vector<core::RepairPlan>>(std::move(plans));
    std::vector<std::string> logDirs;
    for (const core::CaseLogDir& logDir : subject.logDirs()) {
        logDirs.push_back(logDir.directory->diskPath().value_or(""));
    }
    std::erase(logDirs, "");
    planned.earlier = lastChangeIn(logDirs, source.backupRoot);
    return planned;
}

} // namespace ui
