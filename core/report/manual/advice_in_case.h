#pragma once
// Holds the general advice for log lines against the case that is open, as the steps of a check do (case_fixes.h).

#include "core/diagnosis/answer_types/start_permission.h"
#include "core/remedy/steps/case_fixes.h"
#include "core/report/manual/diagnosis.h"

namespace core {

/// What the case says to advice that starts a broker.
struct AdviceInCase {
    CaseFixes fixes = {};
    StartPermission permission = {};

    AdviceInCase() = default;
    explicit AdviceInCase(const Assessment& assessment);

    /// Returns a paragraph for each state that a broker has.
    std::string permissionMarkdown(const Translate& translate) const;
};

/// Whether any fix depends on the permission to start. Otherwise nothing has to be read for it.
bool needsPermission(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses);

} // namespace core
