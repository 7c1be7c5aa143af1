#include "ui/document/open_question.h"

#include <QCoreApplication>

#include "core/diagnosis/headlines/source_question.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/widgets/words.h"

namespace ui {

std::shared_ptr<const core::SourceQuestion> openQuestionOf(const Document& document)
{
    // The assessment of the case can be older than the answer while a partition is open.
    if (document.statedSource() != core::StartOptions::Source::Auto) {
        return nullptr;
    }

    // A broker starts with all its partitions, so a question about another partition counts too.
    for (const SharedAssessment& result : {Checks::of(document).assessment(), Checks::of(document).caseAssessment()}) {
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
