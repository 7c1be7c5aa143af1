#include "core/steps/incomplete_copy.h"

#include <set>

#include "core/health/verdict/mark_assumptions.h"
#include "core/steps/procedure/frame_words.h"

namespace core {

void askWhetherCopyIsComplete(Procedure& procedure, const Assessment& assessment, const Case& subject)
{
    if (actionsOf(procedure).empty()) {
        return;
    }
    const std::set<std::size_t> doubtful = possiblyIncompleteCopies(assessment.findings, subject);

    Action step{.what = act::ConfirmCopy{}};
    for (const CaseIncident& incident : assessment.incidents) {
        const bool isInDoubt = doubtful.contains(assessment.findings[incident.first.cause].logDir);
        if (incident.first.kind == Incident::Kind::Problem && isInDoubt) {
            step.incidents.push_back(incident.index);
        }
    }
    if (!step.incidents.empty()) {
        procedure.confirmations.insert(procedure.confirmations.begin(), step);
    }
}

} // namespace core
