#include "ui/document/offered_steps.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/diagnosis/headlines/source_question.h"
#include "ui/document/document.h"
#include "ui/widgets/words.h"

namespace ui {

std::vector<core::Step> stepsToOffer(const core::Assessment& assessment, const core::CaseIncident& incident)
{
    if (assessment.question == nullptr) {
        return incident.steps;
    }

    // The advice of a note is not among the steps of the case.
    if (incident.first.kind != core::Incident::Kind::Problem) {
        std::vector<core::Step> advice = incident.steps;
        std::erase_if(advice,
                      [](const core::Step& step) { return step.startsBroker || step.kind == core::StepSpec::Start; });
        return advice;
    }
    std::vector<core::Step> steps = core::stepsBeforeAnswer(assessment);
    std::erase_if(
        steps, [&incident](const core::Step& step) { return std::ranges::count(step.incidents, incident.index) == 0; });
    return steps;
}

bool awaitsAnswer(const core::Assessment& assessment, const core::Finding& finding)
{
    if (assessment.question == nullptr) {
        return false;
    }
    return std::ranges::any_of(assessment.incidents.at(assessment.question->incident).findings, [&](std::size_t i) {
        return assessment.findings[i].id == finding.id && assessment.findings[i].file == finding.file;
    });
}

std::shared_ptr<const core::SourceQuestion> openQuestionOf(const Document& document)
{
    // The assessment of the case can be older than the answer while a partition is open.
    if (document.statedSource() != core::StartOptions::Source::Auto) {
        return nullptr;
    }

    // A broker starts with all its partitions, so a question about another partition counts too.
    for (const SharedAssessment& result : {document.assessment(), document.caseAssessment()}) {
        if (result != nullptr && result->question != nullptr) {
            return result->question;
        }
    }
    return nullptr;
}

QString openQuestionLine(const Document& document)
{
    const std::shared_ptr<const core::SourceQuestion> open = openQuestionOf(document);
    if (open == nullptr) {
        return {};
    }
    const QString request = QCoreApplication::translate("ui::OfferedSteps", "Answer this question first: %1");
    return paragraphOf(
        {request.arg(localized(open->question)), localized(open->meanwhile),
         QCoreApplication::translate("ui::OfferedSteps", "Until you answer, this page assumes a crash.")});
}

} // namespace ui
