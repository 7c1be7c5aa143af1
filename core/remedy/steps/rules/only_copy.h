#pragma once
// No step moves or removes the only copy of records without saying that consumers lose them. A repair has its loss from
// the rehearsal. For a step by hand, this is the one place that says it.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Adds the warning to each step that needs it. It goes by Action::removes and Action::movesOut, and by the marks of
/// the fix that a step quotes: fixByRemoval() in the catalogue, and `fixRemovesRecords` for a logged message.
void warnOfOnlyCopies(const IncidentFacts& incident, Actions& steps);

/// Returns the partition dirs at hand that the incident's fixes, or their log lines, are about.
std::vector<Action::Removal> partitionDirsOf(const IncidentFacts& incident);

} // namespace core
