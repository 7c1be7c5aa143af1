#pragma once
// The calls of the collector (Assessment::requests) stand below the steps, and are never one of them.

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

/// Words them as the way out for a customer who may run no program, or else for the reader of a report, who is the one
/// that is asked. The assessment must have its steps.
std::vector<Step> collectorCallsBelowSteps(const Case& subject, const Assessment& assessment, Addressee addressee);

} // namespace core
