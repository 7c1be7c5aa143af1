#pragma once
// The help texts: what to run first, the commands by purpose, and for each an example and what it can lose.

#include <string>
#include <string_view>

#include "app/cli/session/cli_language.h"
#include "app/cli/session/cli_options.h"

namespace app {

struct CommandGuide {
    const char* name = "";
    const char* group = "";
    const char* example = "";  // what follows the name; lines are separate examples
    const char* effect = "";   // what it writes, and whether it can lose records
    const char* required = ""; // the options that the usage line shows as required
};

/// Null for a name that is no command.
const CommandGuide* guideOf(std::string_view command);

/// Without `all`, only the commands that a newcomer needs.
std::string programHelp(bool all, const Wording& say);
std::string commandHelp(const CommandSpec& command, const Wording& say);

/// "unknown command chekc; did you mean check?"
core::Text unknownCommandText(const std::string& word);
core::Text unknownOptionText(const CommandSpec& command, const std::string& word);

} // namespace app
