#pragma once
// Works out what to do about an assessed case, as one procedure for all its problems.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Fills in the steps and the final permission to start. `options` are those that it was made with.
/// Where records are lost for good, it also changes which finding is the fix of an incident in the verdict.
void concludeAssessment(const Case& subject, const AssessOptions& options, Assessment& assessment,
                        const RunContext& context);

/// Calls assess(), and then concludeAssessment() on its result.
Assessment assessAndAdvise(const Case& subject, const AssessOptions& options, const RunContext& context,
                           const AssessEvents& events = {});

} // namespace core
