#pragma once
// Segments that are dated in the future keep expired records on disk, until those are deleted by offset.

#include "core/remedy/steps/rules/step_facts.h"

namespace core::give {

/// The advice for the producer, and one request for all partitions in which a deletion was shown to free space.
Actions deleteFutureSegments(const IncidentFacts& incident);

} // namespace core::give
