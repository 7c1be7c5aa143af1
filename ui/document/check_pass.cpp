#include "ui/document/check_pass.h"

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
    return SharedAssessment(new core::Assessment(std::move(assessment)), [](const core::Assessment* last) {
        freeLater(std::unique_ptr<const core::Assessment>(last), last->findings.size());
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

} // namespace

core::Result<SharedAssessment> finishReading(const CheckPass& pass, core::Assessment found,
                                             const core::RunContext& context)
{
    return sharedUnlessStopped(withEntriesPlaced(std::move(found), *pass.subject, context.withoutProgress()), context);
}

core::Result<SharedAssessment> adviseAfter(const CheckPass& pass, const SharedAssessment& found,
                                           const core::RunContext& context)
{
    core::Assessment advised = *found;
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
    return sharedUnlessStopped(std::move(advised), context);
}

QString titleOfAdvising(const core::Assessment& found)
{
    return found.verdict.problem.severity ? Document::tr("Simulating the repairs") : QString();
}

} // namespace ui
