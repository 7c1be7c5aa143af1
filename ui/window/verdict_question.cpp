#include "ui/window/verdict_question.h"

#include <algorithm>

#include "core/health/verdict/source_question.h"
#include "ui/document/document.h"
#include "ui/look/words.h"

namespace ui {

void addSourceQuestion(const Document& document, bool showsIncidents, VerdictWords& words, BarPlace& place)
{
    if (document.statedSource() != core::StartOptions::Source::Auto) {
        place.question = SourceQuestion::Answered;
        return;
    }
    const SharedAssessment result = document.assessment();
    if (result == nullptr || result->question == nullptr) {
        return;
    }

    const core::SourceQuestion& question = *result->question;
    const std::vector<const core::CaseIncident*> inScope =
        document.caseMap().incidentsIn(*result, document.isLogDir() ? document.scope() : Scope{});
    const bool pageAsks =
        showsIncidents && std::ranges::count(inScope, question.incident, &core::CaseIncident::index) > 0;
    place.question = pageAsks ? SourceQuestion::AskedByPage : SourceQuestion::Open;
    place.yes = localized(question.yes);
    place.no = localized(question.no);
    place.summary.clear();

    // The loss, the predicted startup and the steps are those of a crash.
    words = {.headline = localized(question.question),
             .details = {localized(question.reason), place.yes + QStringLiteral(": ") + localized(question.ifYes),
                         place.no + QStringLiteral(": ") + localized(question.ifNo)},
             .adviceText = localized(question.meanwhile),
             .notChecked = words.notChecked,
             .hasFinding = true};
    place.title = words.headline;

    if (pageAsks) {
        place.title = VerdictBar::tr("One question before the verdict.");
        words.adviceText = splitSentence(localized(result->summary)).first;
    } else if (!inScope.empty() && inScope.front()->index < question.incident) {
        // A worse problem that holds with either answer must not disappear behind the question.
        place.title = localized(inScope.front()->title) + u' ' + words.headline;
        words.look = lookOf(inScope.front()->first.severity);
    }
}

} // namespace ui
