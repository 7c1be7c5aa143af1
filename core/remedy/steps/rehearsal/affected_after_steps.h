#pragma once
// Completes the list of affected records once the steps are known.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

class CaseRepair;

/// What the check after the simulated repairs has found.
struct SimulatedFiles {
    std::vector<Finding> problems = {};
    std::vector<ReplicaAccount> accounts = {}; // of the affected partitions
};
SimulatedFiles simulatedFilesOf(const CaseRepair& repaired, const Assessment& before);

/// Adds the states after the steps, the times and the groups. `simulated` may be null.
void completeAffected(Assessment& assessment, const Case& subject, const SimulatedFiles* simulated,
                      const RunContext& context);

} // namespace core
