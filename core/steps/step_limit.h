#pragma once
// Keeps the procedure for a single cause short enough to be taken in at a glance.

#include <vector>

#include "core/health/model/step.h"

namespace core {

inline constexpr std::size_t kMostStepsOfOneCause = 5;

/// Joins sentences of advice with a neighbouring step until the procedure has kMostStepsOfOneCause steps. No word and
/// no command is dropped, so a procedure with more commands than that stays longer.
void joinAdviceToFit(std::vector<Step>& steps);

} // namespace core
