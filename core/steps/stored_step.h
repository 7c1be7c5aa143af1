#pragma once
// A stored result has its steps only as strings. This is the one place that reads their meaning back.

#include "core/health/model/step_command.h"

namespace core {

/// Sets Action::runs and Action::role as far as a merge asks for them. It goes by the names of a command and an option,
/// which no rewording changes.
inline void recogniseStoredStep(Action& step)
{
    constexpr std::string_view kCheck = "seglens check ";
    if (step.command.starts_with(kCheck)) {
        setCommand(step, Command("seglens check %1", {word::quoted(step.command.substr(kCheck.size()))}));
    }
    if (english(step.advice).find("--accept-loss") != std::string::npos) {
        step.role = StepRole::OffersLoss;
    }
}

} // namespace core
