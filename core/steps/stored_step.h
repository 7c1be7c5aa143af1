#pragma once
// A stored result has its steps only as strings. This is the one place that reads their meaning back.

#include "core/health/model/step_command.h"
#include "core/steps/procedure/wording.h"

namespace core {

/// Sets Action::runs and Action::role as far as a merge asks for them. It goes by the names of a command and an option,
/// which no rewording changes.
inline void recogniseStoredStep(Action& step)
{
    constexpr std::string_view kCheck = "seglens check ";
    if (step.command.starts_with(kCheck)) {
        setCommand(step, Command("seglens check %1", {word::quoted(step.command.substr(kCheck.size()))}));
    }
    const auto* const note = step.caveats.empty() ? nullptr : step.caveats.back().as<caveat::Quoted>();
    if (english(followedBy(step.advice, note != nullptr ? note->text : Text())).find("--accept-loss") !=
        std::string::npos) {
        step.role = StepRole::OffersLoss;
    }
}

} // namespace core
