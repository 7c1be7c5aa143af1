#pragma once
// The command line as a function: what it is given, what it writes, what it returns (cli.md). Programs and tests supply
// the surroundings.

#include <string>
#include <vector>

#include "app/cli/session/cli_streams.h"

namespace app {

/// Runs one command and returns its exit code. `args` does not include the program's name.
int runCli(const std::vector<std::string>& args, const CliStreams& streams);

} // namespace app
