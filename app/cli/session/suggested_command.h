#pragma once
// Turns a command line that was typed by habit (habits.h) into the one that does this in Seglens. It is only printed.

#include <optional>
#include <string>
#include <vector>

#include "app/cli/session/habits.h"
#include "core/base/text.h"

namespace app {

struct SuggestedCommand {
    core::Text problem = {};             // whole sentences
    std::vector<std::string> words = {}; // empty if Seglens cannot do it
    std::string line = {};               // the same for a shell
};

/// Null unless the word is a known name of another tool's command, such as "tail" or "bin/kafka-topics.sh".
const CommandHabit* commandHabitOf(std::string_view word);

/// For `args` that were rejected. Nothing if they have no habit, or an option that cannot be translated.
std::optional<SuggestedCommand> suggestedCommand(std::vector<std::string> args);

} // namespace app
