#pragma once
// The step for a file that is no part of a log, but has records that a replica lacks, such as a .log.deleted file.

#include "core/steps/rules/step_facts.h"

namespace core {

/// `fix` is the finding about the missing records.
Action stepForLeftoverFile(const CaseFacts& ofCase, const Finding& fix, const UncomparedFile& file);

} // namespace core
