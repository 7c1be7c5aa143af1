#pragma once
// The commands that go through every batch, record or entry. Each gets a session whose document has begun, and writes
// its result there.

#include "app/cli/session/cli_session.h"

namespace app {

void runBatches(Session& session);
void runRecords(Session& session);
void runIndex(Session& session);
void runFields(Session& session);
void runFind(Session& session);
void runStats(Session& session);
void runDump(Session& session);

} // namespace app
