#pragma once
// If the end of a log is given up, new records get those offsets again. A group that has committed a later offset skips
// them without an error, once the log has grown past it.

#include "core/steps/rules/step_facts.h"

namespace core::give {

/// Returns at most one step that resets those groups, in the partitions whose end the incident's steps give up.
Actions resetsBeyondEnd(const IncidentFacts& incident);

} // namespace core::give
