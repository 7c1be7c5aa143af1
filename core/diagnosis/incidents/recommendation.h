#pragma once
// `verdict.action` gives scripts one word for what to do. It is no advice of its own, but a summary of the steps.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Returns the fix of a finding as it may be shown.
using FixWords = std::function<Text(const Finding&)>;

/// Without a problem, what was read decides. With one, this says to wait for the steps.
Recommendation recommendationBeforeSteps(std::span<const Finding> findings, const Coverage& coverage);

/// The assessment must have its steps.
Recommendation recommendationOf(const Assessment& assessment, const FixWords& fixOf);

} // namespace core
