#pragma once
// Exports what is still readable of corrupt batches, before log recovery or a repair removes them.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// For the ends of the incident's partitions that a crash has destroyed. There is at most one step for each log dir.
Actions exportsOfDestroyedEnds(const IncidentFacts& incident);

/// Likewise, for all that these repairs remove.
void addExportsBeforeRepairs(const CaseFacts& ofCase, ChosenRepairs& repairs);

} // namespace core
