#pragma once
// Exports what is still readable of the end of a log, before log recovery or a repair removes it.

#include "core/steps/rules/step_facts.h"

namespace core {

/// For the ends of the incident's partitions that a crash has destroyed. There is at most one step for each log dir.
Actions exportsOfDestroyedEnds(const IncidentFacts& incident);

namespace give {

/// The same before a repair of the files at hand. That on a host has its own exports (host_repairs.h).
Actions exportEnds(const IncidentFacts& incident);

} // namespace give

} // namespace core
