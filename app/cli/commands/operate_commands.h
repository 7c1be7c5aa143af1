#pragma once
// The commands for running a broker day to day.

#include "app/cli/session/cli_session.h"

namespace app {

void runMonitor(Session& session);
void runMove(Session& session);
void runAdvise(Session& session);
void runScrub(Session& session);

} // namespace app
