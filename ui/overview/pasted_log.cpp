#include "ui/overview/pasted_log.h"

#include <algorithm>

#include "core/case/server_log/log_story.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/selection.h"
#include "ui/widgets/help_topic.h"

namespace ui {

bool answerPastedLog(const ViewContext& context, const QString& text, QWidget& widget)
{
    Document& document = context.document;
    if (!document.hasGlance() || document.isPrediction() || Jobs::of(document).isWriting()) {
        return false;
    }
    // A partition that was opened alone has no Overview, and the help page checks just that partition.
    const bool showsCase = document.isLogDir() || (document.canGoUp() && !document.isAsGiven());
    if (!showsCase || document.caseMap().replicas.empty() || core::scanPastedText(text.toStdString()).empty()) {
        return false;
    }

    context.selection.visit({}, {}, QStringLiteral("overview"));
    document.setPastedLog(text.toStdString());
    QObject::connect(
        &Checks::of(document), &Checks::assessed, &widget,
        [&document, &widget, text] {
            if (document.isLogDir() && !hasPastedAnswer(document)) {
                showHelp(&widget, text);
            }
        },
        Qt::SingleShotConnection);
    return true;
}

bool hasPastedAnswer(const Document& document)
{
    const SharedAssessment result = Checks::of(document).assessment();
    return result != nullptr && std::ranges::any_of(result->answers, &core::LogAnswer::pasted);
}

} // namespace ui
