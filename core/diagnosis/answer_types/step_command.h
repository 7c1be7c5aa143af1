#pragma once
// A step has its command twice: Action::runs for the code, and Action::command for the reader. These keep the two
// alike.

#include "core/case/commands/command.h"
#include "core/diagnosis/answer_types/step.h"
#include "core/diagnosis/answer_types/step_role.h"

namespace core {

/// An empty command leaves the step without one.
inline void setCommand(Action& step, Command command)
{
    step.command = render(command);
    step.runs = command.empty() ? nullptr : std::make_shared<const Command>(std::move(command));
}

inline Action withCommand(Action step, Command command)
{
    setCommand(step, std::move(command));
    return step;
}

/// Returns an empty command if the step has none.
inline const Command& commandOfStep(const Action& step)
{
    static const Command none;
    return step.runs != nullptr ? *step.runs : none;
}

/// Returns the `seglens repair` that makes this request of these paths (repair_command.cpp).
Command repairCommand(const RepairRequest& request, const std::vector<std::string>& paths);

} // namespace core
