#pragma once
// The commands with which seglens-replay produces the records of a printed export again. They follow from the export's
// own command, so that every step that exports has them.

#include <vector>

#include "core/case/commands/command.h"
#include "core/diagnosis/answer_types/step.h"

namespace core {

/// One for each file and topic. They lack --yes, and so only show what they would send. None for an action that exports
/// nothing, or only internal topics.
std::vector<Command> replayCommandsOf(const Action& action);

} // namespace core
