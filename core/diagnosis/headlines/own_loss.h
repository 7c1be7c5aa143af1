#pragma once
// Divides the loss of a case among its problems, so that each figure stands under its own cause.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Returns what each of Assessment::incidents costs: the records that are gone, corrupt, suspected or destroyed because
/// of it, and those that a start discards. Each such record of the verdict's list is in one of them.
std::vector<AffectedRecords> lossOfEachIncident(const Assessment& assessment);

} // namespace core
