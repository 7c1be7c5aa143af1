#pragma once
// The steps for records that only a -stray directory has. core/diagnosis/replicas/stray_records.h chooses the remedy.

#include "core/remedy/steps/rules/step_facts.h"

namespace core::give {

/// Covers all such directories of the incident's brokers that have the same remedy.
Actions serveStrayRecords(const IncidentFacts& incident);

} // namespace core::give
