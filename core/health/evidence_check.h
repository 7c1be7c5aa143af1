#pragma once
// Turns the logs and settings of a case into findings, and holds them against the findings about its files.

#include <span>

#include "core/case/case.h"
#include "core/health/step.h"

namespace core {

/// `ofFiles` are the findings about the data files, with the paths that they have in their inputs. `complete` says that
/// they cover all files. The paths in the result are relative to their log dirs.
std::vector<Finding> checkEvidence(const Case& subject, std::span<const Finding> ofFiles, bool complete);

/// "Also read server.log (1,204 lines)." Empty without evidence.
Text evidenceSummary(const Case& subject);

/// For a case without Kafka's files: how to get a result for them.
Step collectionStep(const Case& subject);

} // namespace core
