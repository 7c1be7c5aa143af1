#pragma once
// Turns the logs and settings of a case into findings, and holds them against the findings about its files.

#include <span>

#include "core/case/case.h"
#include "core/health/step.h"

namespace core {

/// `ofFiles` are named as in their inputs; `complete`: they cover all files. The result is named as in its log dirs.
std::vector<Finding> checkEvidence(const Case& subject, std::span<const Finding> ofFiles, bool complete);

/// "Also read server.log (1,204 lines)." Empty without evidence.
Text evidenceSummary(const Case& subject);

/// For a case without Kafka's files: how to get a result for them.
Step collectionStep(const Case& subject);

} // namespace core
