#pragma once
// Leads from a problem to its records.

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// The part of the assessment's list that these of its findings cause, such as CaseIncident::findings. Reads no file.
AffectedRecords affectedBy(const Assessment& assessment, std::span<const std::size_t> findings);

} // namespace core
