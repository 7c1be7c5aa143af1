#pragma once
// Chooses the `seglens repair` commands for a case. Each is rehearsed: it is planned on the overlay that the earlier
// ones left, without changing a file, and is offered only if it resolves something. What its step says about loss is
// the result of that plan.

#include "core/diagnosis/incidents/assessment.h"
#include "core/remedy/steps/rehearsal/repair_candidate.h"

namespace core {

/// Returns the commands, and the candidates with their results. Where no rehearsal is possible, the commands are chosen
/// by what the catalogue says about each repair, and their steps say so.
ChosenRepairs rehearseRepairs(const Case& subject, const Assessment& assessment, const AssessOptions& options,
                              std::vector<RepairCandidate> candidates, const RunContext& context);

} // namespace core
