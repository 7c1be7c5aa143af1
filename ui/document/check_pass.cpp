#include "ui/document/check_pass.h"

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/answer_types/step_role.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/io/path.h"
#include "core/remedy/steps/advise.h"
#include "core/report/analyses/marked_place.h"
#include "ui/document/document.h"
#include "ui/jobs/free_later.h"

namespace ui {

namespace {

core::Result<SharedAssessment> sharedUnlessStopped(core::Assessment assessment, const core::RunContext& context)
{
    if (assessment.isCancelled() || context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "stopped"};
    }
    // Any widget may be its last owner.
    return SharedAssessment(new ShownAssessment(std::move(assessment)), [](const ShownAssessment* last) {
        freeLater(std::unique_ptr<const ShownAssessment>(last), last->findings.size());
    });
}

/// A wrong index entry would lead every picture to the offset that it names.
core::Assessment withEntriesPlaced(core::Assessment found, const core::Case& subject, const core::RunContext& context)
{
    constexpr std::size_t kMostPlaces = 500; // each reads the log
    std::size_t places = 0;
    for (core::Finding& finding : found.findings) {
        if (places < kMostPlaces && core::isProblem(finding) && !finding.places.empty() &&
            finding.has(core::Trait::OffsetIndex | core::Trait::TimeIndex)) {
            places += finding.places.size();
            core::placeEntriesAtTheirBatches(finding, *subject.logDirs().at(finding.logDir).directory,
                                             core::lastName(finding.dir), context);
        }
    }
    return found;
}

/// The window makes a button of each request, but cannot plan a repair for another host.
void dropRequestsOfRepairs(core::Assessment& assessment)
{
    for (core::Step& step : assessment.steps) {
        step.repair.reset();
    }
    for (core::CaseIncident& incident : assessment.incidents) {
        for (core::Step& step : incident.steps) {
            step.repair.reset();
        }
    }
}

/// A plan takes the added copies of its own partitions (kept_copies.h), and a step has those of the whole case.
void dropCopiesOfRequests(std::vector<core::Step>& steps)
{
    for (core::Step& step : steps) {
        if (step.repair != nullptr && step.role == core::StepRole::UsesAddedCopies) {
            core::RepairRequest request = *step.repair;
            request.replicas.clear();
            step.repair = std::make_shared<const core::RepairRequest>(std::move(request));
        }
    }
}

} // namespace

core::Result<SharedAssessment> finishReading(const CheckPass& pass, core::Assessment found,
                                             const core::RunContext& context)
{
    return sharedUnlessStopped(withEntriesPlaced(std::move(found), *pass.subject, context.withoutProgress()), context);
}

bool CheckPass::takeCopies(core::CopyPaths copies)
{
    const bool areOthers = copies != options.copies;
    options.copies = std::move(copies);
    return areOthers && found != nullptr;
}

void CheckPass::releaseNeedlessFindings()
{
    if (found != nullptr && found->verdict.affected().partitions.empty()) {
        found.reset();
    }
}

core::Result<SharedAssessment> adviseAfter(const CheckPass& pass, const core::RunContext& context)
{
    core::Assessment advised = static_cast<const core::Assessment&>(*pass.found);
    core::AssessOptions options = pass.options;
    options.stepsFor = core::StepsFor::OriginOfArchives;

    core::CaseProgress progress(/*logBytes=*/0, context);
    for (const core::Finding& finding : advised.findings) {
        progress.expectRepairOf(finding, *pass.subject);
    }
    core::concludeAssessment(*pass.subject, options, advised, progress.context());
    if (advised.stepsAreForOrigin) {
        dropRequestsOfRepairs(advised);
    }
    dropCopiesOfRequests(advised.steps);
    for (core::CaseIncident& incident : advised.incidents) {
        dropCopiesOfRequests(incident.steps);
    }
    return sharedUnlessStopped(std::move(advised), context);
}

QString titleOfAdvising(const core::Assessment& found)
{
    return found.verdict.problem.severity ? Document::tr("Simulating the repairs") : QString();
}

} // namespace ui
