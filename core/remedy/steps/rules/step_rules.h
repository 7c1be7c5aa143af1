#pragma once
// The rules that decide which repairs may be tried for an incident, and which steps it gets. They are ordered tables in
// step_rules.cpp.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Whether no repair may be tried for the incident. This is asked before the rehearsal.
bool isRepairBarred(const IncidentFacts& incident);

/// Returns all steps of the incident, as sortIntoSlots() takes them.
Actions stepsOfIncident(const IncidentFacts& incident);

/// Returns the steps that follow from the incident's fix alone, without additions and safeguards.
Actions stepsOfFix(const IncidentFacts& incident);

} // namespace core
