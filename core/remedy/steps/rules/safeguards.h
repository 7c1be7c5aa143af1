#pragma once
// Keeps the user from a start or a repair that loses records, whichever rule gave the steps of a problem.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Returns the steps with the hold that they need, or only a hold if they must wait for the next check.
Actions withSafeguards(const IncidentFacts& problem, Actions steps);

} // namespace core
