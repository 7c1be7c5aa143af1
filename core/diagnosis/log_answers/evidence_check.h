#pragma once
// Turns the logs and settings of a case into findings, and holds them against the findings about its files.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/diagnosis/log_answers/answer_lines.h"

namespace core {

struct EvidenceChecked {
    std::vector<Finding> findings = {}; // their paths are relative to their log dirs
    std::vector<JudgedLine> lines = {}; // those that have a finding or were pasted; they point into the case
};

/// `ofFiles` are the findings about the data files, with the paths that they have in their inputs. `coverage` says how
/// much was read for them.
EvidenceChecked checkEvidence(const Case& subject, std::span<const Finding> ofFiles, const Coverage& coverage);

/// "Also read server.log (1,204 lines)." Empty without evidence.
Text evidenceSummary(const Case& subject);

/// For a case without Kafka's files: how to get a result for them.
Step collectionStep(const Case& subject);

} // namespace core
