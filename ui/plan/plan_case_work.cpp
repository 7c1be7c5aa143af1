#include "ui/plan/plan_case_work.h"

#include <algorithm>

#include "core/repair/case_repair.h"
#include "core/repair/restore_pieces.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/change_work.h"
#include "ui/document/document.h"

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

core::Result<PlannedRepair> makeCasePlan(const PlanSource& source, RepairRequest request,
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
    events.restored = [&](const core::SurveyedPartition& surveyed, std::size_t replica) {
        addTransfers(planned.transfers, surveyed, replica, context);
    };
    core::Result<std::vector<core::RepairPlan>> made = core::planCaseRepair(subject, request, context, events, found);
    if (!made) {
        return made.error();
    }
    std::ranges::stable_sort(planned.transfers, {},
                             [](const Transfer& each) { return std::tie(each.partition, each.to); });
    std::vector<core::RepairPlan>& plans = made.value();
    core::RepairPlan all;
    all.verb = "repair";
    all.command = core::commandLineOf(request, subject.paths());
    for (const core::RepairPlan& plan : plans) {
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
