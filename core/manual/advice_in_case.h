#pragma once
// Holds the general advice for log lines against the case that is open, as the steps of a check do (follow_steps.h).

#include "core/health/model/start_permission.h"
#include "core/manual/diagnosis.h"
#include "core/steps/follow_steps.h"

namespace core {

/// What the case says to advice that starts a broker.
struct AdviceInCase {
    AdviceGate gate = AdviceGate::Open;
    StartPermission permission = {};

    AdviceInCase() = default;
    explicit AdviceInCase(const Assessment& assessment);

    /// Returns the fix of the message as it may be shown.
    Text fixOf(const LogMessage& message) const;
    /// Applies the gate to the fixes of the findings.
    std::vector<Diagnosis> appliedTo(std::vector<Diagnosis> diagnoses) const;
    /// Returns a paragraph for each state that a broker has.
    std::string permissionMarkdown(const Translate& translate) const;
};

/// Whether any fix depends on the permission to start. Otherwise nothing has to be read for it.
bool needsPermission(std::span<const LogMatch> matches, std::span<const Diagnosis> diagnoses);

} // namespace core
