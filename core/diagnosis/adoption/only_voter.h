#pragma once
// The advice for a damaged metadata log if the quorum has a single voter, as on most single brokers.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Replaces the catalogue's advice, which is to take the log from another voter. Leaves any other finding as it is.
void adviseOnlyVoter(Finding& finding, const Case& kafkaCase, const std::string& workingDir, const RunContext& context);

} // namespace core
