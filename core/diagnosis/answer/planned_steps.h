#pragma once
// In the window, the repairs that one plan does are one step, which names the button in the bar. The window then checks
// again by itself. A copy is the directory of another replica or a backup, from which a repair restores batches.

#include "core/diagnosis/answer/answer_steps.h"

namespace core {

/// Joins those repairs, and numbers all steps anew.
std::vector<AnswerStep> withPlannedSteps(std::vector<AnswerStep> steps, const Assessment& assessment,
                                         const StepsRequest& request);

} // namespace core
