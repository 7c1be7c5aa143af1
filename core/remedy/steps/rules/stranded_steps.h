#pragma once
// The steps for a log dir that its broker does not use. core/diagnosis/replicas/stranded_records.h chooses the remedy.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

namespace give {
Actions serveStrandedRecords(const IncidentFacts& incident);
} // namespace give

/// If the steps change log.dirs, and the case's own paths would not show that: the preview of the log dirs that are in
/// use afterwards.
std::optional<Command> previewWithNewLogDirs(const CaseFacts& ofCase);

} // namespace core
