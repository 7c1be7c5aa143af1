// Plans a repair across brokers. A case (core::Case) is all that the user has opened: log dirs, their brokers and their
// settings. The partitions in view are those to check and repair, and the rest is only context. makeCasePlan()
// 1. reuses the window's check of the case (`source.found`), unless files have changed since;
// 2. lets the core make one plan for each log dir, and collects in `notes` what it finds out on the way;
// 3. returns these as `parts`, which are executed, and joined as `plan`, which is shown.

#include "ui/plan/plan_case_work.h"

#include <algorithm>

#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/remedy/repair/planner/plan_case_repair.h"
#include "ui/document/document.h"

namespace ui {

namespace {

/// Whether no replica has changed since the check. A repair copies batches from other replicas, by the positions that
/// the check has found.
bool isStillTrue(const core::Assessment& found)
{
    return std::ranges::none_of(found.replicas, [](const core::SurveyedPartition& surveyed) {
        return std::ranges::any_of(surveyed.files, [](const auto& replica) {
            return !replica.files.files.empty() && hasChanged(replica.files);
        });
    });
}

/// Adds the plan of one log dir to `all`. The log dir's `name` goes in front of its paths.
void appendLogDirPlan(core::RepairPlan& all, const core::RepairPlan& plan, const std::string& name)
{
    // With --replica, each log dir has a command of its own.
    if (!plan.isEmpty() && !all.command.ends_with(plan.command)) {
        all.command += (all.command.empty() ? "" : " && ") + plan.command;
    }

    for (core::PlanStep step : plan.steps) {
        step.dir = core::joinPath(name, step.dir);
        all.steps.push_back(std::move(step));
    }
    // An omission says what the plan leaves out and why, or gives a warning.
    for (core::PlanOmission omission : plan.omissions) {
        omission.file = omission.file.empty() ? std::string() : core::joinPath(name, omission.file);
        all.omissions.push_back(std::move(omission));
    }

    // Each replica of a partition loses the same offsets, so they are listed once.
    std::ranges::copy_if(plan.lost, std::back_inserter(all.lost), [&all](const core::LostRange& lost) {
        return std::ranges::none_of(all.lost, [&lost](const core::LostRange& other) {
            return lost.from < lost.to && other.dir == lost.dir && other.from == lost.from && other.to == lost.to;
        });
    });
    std::ranges::copy(plan.transactions, std::back_inserter(all.transactions));
}

core::RepairPlan joinedPlan(const std::vector<core::RepairPlan>& plans, const core::Case& subject)
{
    core::RepairPlan all;
    all.verb = "repair";
    for (const core::RepairPlan& plan : plans) {
        const auto logDir = std::ranges::find(subject.logDirs(), plan.rootPath, [](const core::CaseLogDir& each) {
            return each.directory->diskPath().value_or("");
        });
        appendLogDirPlan(all, plan, logDir == subject.logDirs().end() ? plan.rootPath : logDir->path);
    }
    return all;
}

} // namespace

core::Case replicasToRepair(const PlanSource& source)
{
    const core::Case& whole = *source.subject;
    // `ofCase` has the names of the partitions to plan. None stands for all.
    std::vector<std::string> replicas;
    for (const core::CaseLogDir& logDir : whole.logDirs()) {
        for (const std::string& name : source.ofCase.value_or(std::set<std::string>())) {
            replicas.push_back(core::joinPath(logDir.path, name));
        }
    }
    return replicas.empty() ? whole : whole.narrowedTo(replicas);
}

core::Result<PlannedRepair> makeCasePlan(const PlanSource& source, core::RepairRequest request, core::PlanNotes& notes,
                                         const core::RunContext& context)
{
    // The window's check is reused if it still holds. Otherwise the planner checks only the partitions in view.
    const core::Assessment* const found = source.found && isStillTrue(*source.found) ? source.found.get() : nullptr;
    const core::Case subject = found != nullptr ? *source.subject : replicasToRepair(source);
    request.start = subject.given();

    // Plan the requested partitions among those in view, or all in view if none of them is requested.
    if (std::set<std::string> names = source.ofCase.value_or(std::set<std::string>()); !names.empty()) {
        const auto isExcluded = [&](const std::string& name) { return !request.partitions.contains(name); };
        if (!std::ranges::all_of(names, isExcluded)) {
            std::erase_if(names, isExcluded);
        }
        request.partitions = std::move(names);
    }

    core::RepairEvents events;
    notes.listenTo(events, request, context);
    if (found != nullptr) {
        notes.take(*found, request.partitions);
        events.assessed = {}; // the notes have it
    }
    ASSIGN_OR_RETURN(std::vector<core::RepairPlan> plans,
                     core::planCaseRepair(subject, request, context, events, found));
    PlannedRepair planned;
    planned.plan = std::make_shared<const core::RepairPlan>(joinedPlan(plans, subject));
    std::erase_if(plans, [](const core::RepairPlan& plan) { return plan.isEmpty(); });
    planned.parts = std::make_shared<const std::vector<core::RepairPlan>>(std::move(plans));
    return planned;
}

} // namespace ui
