#include "ui/plan/plan_case_work.h"

#include <algorithm>

#include "core/repair/plan_case.h"
#include "core/repair/restore_pieces.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/change_work.h"

namespace ui {

namespace {

void addTransfers(std::vector<Transfer>& transfers, const core::SurveyedPartition& surveyed, std::size_t target,
                  const core::RunContext& context)
{
    core::RestoredLog log;
    try {
        log = core::restoredLogOf(surveyed, target, context);
    } catch (const core::Error&) {
        return; // it succeeded for the plan a moment ago, so the job was stopped or the preflight will object
    }
    std::vector<core::TimelineRow> rows = core::comparedRows(surveyed.partition, surveyed.comparison);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        rows[i].name =
            rows[i].name.empty() ? core::sentence("%1", {core::arg::path(surveyed.files[i].shown)}) : rows[i].name;
    }
    const auto after = std::make_shared<core::TimelineRow>(core::TimelineRow{rows[target].name});
    const auto replicas = std::make_shared<const std::vector<core::TimelineRow>>(std::move(rows));
    std::size_t previous = target;
    for (const auto& [donor, run] : log.pieces) {
        if (after->segments.empty()) {
            after->from = log.replaced ? run.offsets.from.value : (*replicas)[target].from;
            after->segments = log.replaced ? std::vector{run.segment} : (*replicas)[target].segments;
        }
        if (run.segment > after->segments.back()) {
            after->segments.push_back(run.segment);
        }
        after->to = run.offsets.to.value;
        if (donor != target && donor == previous) {
            transfers.back().offsets.to = run.offsets.to;
            transfers.back().bytes += run.bytes;
        } else if (donor != target) {
            transfers.push_back(
                {surveyed.partition.name, run.offsets, run.bytes, donor, target, log.proofs[donor], replicas, after});
        }
        previous = donor;
    }
    for (const core::OffsetSpan& lost : surveyed.comparison.needs[target].lost) {
        after->ranges.push_back({core::Harm::Missing, lost.from.value, lost.to.value});
    }
}

/// What the command needs to cover the same replicas. Empty if one of them has no directory to name.
std::vector<std::string> pathsOf(const core::Case& subject, const std::set<std::string>& names,
                                 const std::vector<core::RepairPlan>& plans)
{
    if (names.empty() && subject.brokers().size() > 1) {
        return subject.inputs().front().paths;
    }
    std::vector<std::string> paths;
    for (const core::CaseLogDir& logDir : subject.logDirs()) {
        for (const std::string& dir : names.empty() ? std::set{std::string()} : names) {
            if (const auto found = logDir.directory->find(dir); dir.empty() || (found && found.value())) {
                paths.push_back(logDir.directory->displayPath(dir));
            }
        }
    }
    const bool creates = std::ranges::any_of(plans, [](const core::RepairPlan& plan) {
        return std::ranges::count(plan.steps, core::StepKind::MakeDir, &core::PlanStep::kind) > 0;
    });
    return creates && !names.empty() ? std::vector<std::string>() : paths;
}

} // namespace

core::Case caseToRepair(const PlanSource& source, const core::RunContext& context)
{
    core::Case whole({source.input}, source.given, context, source.evidence.get());
    whole.readChanges(source.backupRoot, context);
    std::vector<std::string> replicas;
    for (const core::CaseLogDir& logDir : whole.logDirs()) {
        for (const std::string& name : source.ofCase.value_or(std::set<std::string>())) {
            replicas.push_back(core::joinPath(logDir.path, name));
        }
    }
    return replicas.empty() ? whole : whole.narrowedTo(replicas);
}

core::Result<PlannedRepair> makeCasePlan(const PlanSource& source, RepairRequest request,
                                         const core::RunContext& context)
{
    const core::Case subject = caseToRepair(source, context);
    request.start = source.given;
    if (core::restoresFromReplicas(request)) {
        request.ids.clear(); // naming them would allow giving up offsets that an unseen broker may have
    }
    PlannedRepair planned;
    core::RepairEvents events;
    events.restored = [&](const core::SurveyedPartition& surveyed, std::size_t replica) {
        addTransfers(planned.transfers, surveyed, replica, context);
    };
    core::Result<std::vector<core::RepairPlan>> made = core::planCaseRepair(subject, request, context, events);
    if (!made) {
        return made.error();
    }
    std::vector<core::RepairPlan>& plans = made.value();
    const std::vector<std::string> paths = pathsOf(subject, source.ofCase.value_or(std::set<std::string>()), plans);
    core::RepairPlan all;
    all.verb = "repair";
    all.command = paths.empty() ? "" : core::commandLineOf(request, paths);
    for (core::RepairPlan& plan : plans) {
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
        // Each replica of a partition loses the same offsets, but so can two partitions of one broker.
        std::vector<core::LostRange> elsewhere = all.lost;
        for (const core::LostRange& lost : plan.lost) {
            const auto same = std::ranges::find_if(elsewhere, [&](const core::LostRange& other) {
                return lost.from < lost.to && other.from == lost.from && other.to == lost.to;
            });
            if (same == elsewhere.end()) {
                all.lost.push_back(lost);
            } else {
                elsewhere.erase(same);
            }
        }
        plan.command = all.command.empty() ? plan.command : all.command;
    }
    std::erase_if(plans, [](const core::RepairPlan& plan) { return plan.steps.empty(); });
    planned.plan = std::make_shared<const core::RepairPlan>(std::move(all));
    planned.parts = std::make_shared<const std::vector<core::RepairPlan>>(std::move(plans));
    planned.checks = checkPlan(planned, source.backupRoot);
    std::vector<std::string> logDirs;
    for (const core::CaseLogDir& logDir : subject.logDirs()) {
        logDirs.push_back(logDir.directory->diskPath().value_or(""));
    }
    std::erase(logDirs, "");
    planned.earlier = lastChangeIn(logDirs, source.backupRoot);
    return planned;
}

} // namespace ui
