#pragma once
// The attempts (repair_attempts.cpp) that restore from the backups which the user has added. Only a rehearsal shows
// what those have. Without one, the steps ask for a copy as if there were none.

#include "core/remedy/steps/rehearsal/repair_trials.h"

namespace core {

void attemptCompleteCopies(RepairTrials& trials);
/// Gives up what the copies lack too, where the loss would be offered without them.
void attemptPartialCopies(RepairTrials& trials);

} // namespace core
