#include "ui/plan/plan_case_work.h"

#include <algorithm>

#include "core/health/replicas/replica_survey.h"
#include "core/repair/case_repair.h"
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

/// A plan for each log dir that the copies can help. The first refusal is the answer if they help none.
core::Result<std::vector<core::RepairPlan>> plansWithCopies(const core::Case& subject, core::RepairRequest request,
                                                            const core::Assessment* found,
                                                            const core::RunContext& context,
                                                            const core::RepairEvents& events)
{
    const std::set<std::string> names = std::exchange(request.partitions, {});
    std::vector<core::RepairPlan> plans;
    std::optional<core::Error> refusal;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        core::RepairTarget target{subject.logDirs()[i].directory};
        target.namesFromRoot = true;
        std::ranges::copy_if(names, std::back_inserter(target.dirs), [&](const std::string& name) {
            const auto entry = target.logDir->find(name);
            const auto isIt = [&](const core::ReplicaAccount& each) { // an absent replica has an account too
                return each.logDir == i && core::lastName(each.name) == name;
            };
            return (entry && entry.value()) || (found != nullptr && std::ranges::any_of(found->accounts, isIt));
        });
        if (target.dirs.empty() && !names.empty()) {
            continue;
        }
        request.start = subject.contextOf(i);
        core::Result<core::RequestedPlan> made = core::planRepair(subject, std::move(target), request, context, events);
        if (made) {
            plans.push_back(std::move(made).value().plan);
        } else if (made.error().code != core::Errc::Refused) {
            return made.error();
        } else {
            refusal = refusal.value_or(made.error());
        }
    }
    if (plans.empty() && refusal) {
        return *refusal;
    }
    if (refusal) {
        plans.front().omissions.push_back(
            {{}, {}, core::sentence(CORE_TEXT("core", "%1."), {core::arg::error(*refusal)})});
    }
    return plans;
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
    const bool hasCopies = !request.replicas.empty();
    if (found != nullptr) {
        notes.take(*found, request.partitions);
        events.assessed = {}; // the notes have it
    }
    core::Result<std::vector<core::RepairPlan>> made =
        hasCopies ? plansWithCopies(subject, request, found, context, events)
                  : core::planCaseRepair(subject, request, context, events, found);
    if (!made) {
        return made.error();
    }
    std::vector<core::RepairPlan>& plans = made.value();
    core::RepairPlan all;
    all.verb = "repair";
    all.command = hasCopies ? "" : core::commandLineOf(request, subject.paths());
    for (const core::RepairPlan& plan : plans) {
        if (hasCopies && !plan.steps.empty()) { // --replica takes one log dir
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
    std::erase_if(plans, [](const core::RepairPlan& plan) { return plan.steps.empty(); });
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
