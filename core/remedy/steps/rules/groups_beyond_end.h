#pragma once
// If the end of a log is given up, new records get those offsets again. A group that has committed a later offset skips
// them without an error, once the log has grown past it.

#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Returns at most one step for the share groups, and one for all others.
Actions resetSteps(std::span<const GroupReset> resets);

} // namespace core

namespace core::give {

/// Returns the steps that reset those groups, in the partitions whose end the incident's steps give up.
Actions resetsBeyondEnd(const IncidentFacts& incident);

} // namespace core::give
