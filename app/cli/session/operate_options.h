#pragma once
// The options of the commands in app/cli/commands.

#include "app/cli/session/cli_options.h"

namespace app {

CommandSpec monitorSpec();
CommandSpec moveSpec();
CommandSpec adviseSpec();
CommandSpec scrubSpec();

} // namespace app
