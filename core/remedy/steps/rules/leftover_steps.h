#pragma once
// The step for a file that is no part of a log, but has records that a replica lacks, such as a .log.deleted file.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// `fix` is the finding about the missing records.
Action stepForLeftoverFile(const CaseFacts& ofCase, const Finding& fix, const UncomparedFile& file);

/// Returns the command that moves a file or directory out of this log dir, and keeps it.
Command commandToMoveOutOf(const CaseFacts& ofCase, std::size_t logDir, const std::string& entry);

namespace give {
/// That step for the first occurrence of the incident that has such a file.
Actions useLeftoverFile(const IncidentFacts& incident);
} // namespace give

} // namespace core
