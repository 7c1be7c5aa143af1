#pragma once
// The steps for a full disk. step_rules.cpp decides when they are used.

#include "core/remedy/steps/rules/step_facts.h"

namespace core::give {

/// Enlarge the volume, or else remove what can go. Only for an incident for which isFullDisk() holds.
Actions makeRoom(const IncidentFacts& incident);

} // namespace core::give
