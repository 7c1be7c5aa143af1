#include "core/remedy/steps/open_questions.h"

#include "core/remedy/steps/procedure/frame_words.h"

namespace core {

void settleQuestionsFirst(Procedure& procedure, const Assessment& assessment,
                          const std::set<std::size_t>& doubtfulCopies)
{
    if (actionsOf(procedure).empty()) {
        return;
    }

    Action confirmCopy{.what = act::kConfirmCopy};
    Action answer{.what = act::kAnswerQuestion};
    for (const CaseIncident& incident : assessment.incidents) {
        const Finding& cause = assessment.findings[incident.first.cause];
        if (incident.first.kind != Incident::Kind::Problem) {
            continue;
        }
        if (cause.assumes.completeCopy || doubtfulCopies.contains(cause.logDir)) {
            confirmCopy.incidents.push_back(incident.index);
        }
        if (cause.assumes.oneBroker || cause.assumes.version) {
            answer.incidents.push_back(incident.index);
        }
    }

    for (const Action& step : {answer, confirmCopy}) {
        if (!step.incidents.empty()) {
            procedure.confirmations.insert(procedure.confirmations.begin(), step);
        }
    }
}

} // namespace core
