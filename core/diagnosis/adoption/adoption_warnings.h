#pragma once
// The problems of an adoption that do not stop `place --adopt`. The obstacles that do are in adoption_check.cpp.

#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/catalogue/finding_draft.h"

namespace core {

/// Appends the findings to `warnings`. Each has the advice of its own catalogue row.
void addAdoptionWarnings(std::vector<FindingDraft>& warnings, const Case& kafkaCase, const Adoption& adoption,
                         const AdoptionPaths& paths, const RunContext& context);

} // namespace core
