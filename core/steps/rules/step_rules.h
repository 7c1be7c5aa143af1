#pragma once
// The rules that decide which repairs may be tried for an incident, and which steps it gets. They are ordered tables in
// step_rules.cpp.

#include "core/steps/rules/step_facts.h"

namespace core {

/// Whether no repair may be tried for the incident. This is asked before the rehearsal.
bool isRepairBarred(const IncidentFacts& incident);

/// Whether only lossless repairs may be tried for the occurrence. This is asked before the rehearsal.
bool isLossBarred(const OccurrenceFacts& occurrence);

/// Returns all steps of the incident, as sortIntoSlots() takes them.
Actions stepsOfIncident(const IncidentFacts& incident);

/// Returns the steps that follow from the incident's fix alone, without any adjustment.
Actions stepsOfFix(const IncidentFacts& incident);

/// Returns what is said about an occurrence that remains after all repairs.
Action stepInsteadOfRepair(const OccurrenceFacts& occurrence);

} // namespace core
