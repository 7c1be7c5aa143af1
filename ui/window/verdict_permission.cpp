#include "ui/window/verdict_permission.h"

#include <algorithm>

#include "core/health/permission/permission_words.h"
#include "ui/document/document.h"
#include "ui/look/words.h"

namespace ui {

namespace {

core::StartPermission permissionInBar(const Document& document)
{
    // The steps can still add a hold.
    const SharedAssessment whole = document.caseAssessment();
    if (whole != nullptr && document.usesCaseAssessment() && document.isAssessed()) {
        return core::toldPermission(*whole);
    }

    // After a repair only the open partition is checked again. That allows no start, and ends no hold of another.
    if (!document.starts().isChanged()) {
        for (const CaseProblem& problem : document.caseProblems()) {
            if (!problem.holds.brokers.empty()) {
                return problem.holds;
            }
        }
    }
    return {};
}

} // namespace

void addPermission(const Document& document, StartWords& start)
{
    const core::StartPermission permission = permissionInBar(document);
    if (permission.brokers.empty()) {
        return;
    }

    start.details = localizedAll(core::permissionSentences(permission)) << start.headline << start.details;
    start.headline = localized(core::permissionHeadline(permission));
    if (permission.state() == core::StartState::Unsafe) {
        start.look = std::min(start.look, Look::Loss);
    }
}

} // namespace ui
