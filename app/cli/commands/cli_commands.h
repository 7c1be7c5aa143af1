#pragma once
// The commands besides the listings. Each gets a session whose document has begun, and writes its result there.

#include "app/cli/session/cli_session.h"

namespace app {

void runInfo(Session& session);
void runFollow(Session& session);
void runCompare(Session& session);
void runProducers(Session& session);
void runGroups(Session& session);
void runTxns(Session& session);
void runRetention(Session& session);
void runCheck(Session& session);
void runExplain(Session& session);
void runLab(Session& session);
void runPreview(Session& session);
void runReport(Session& session);
/// runReport(), or with --from the report on a cluster.
void runAnyReport(Session& session);
void runRebuild(Session& session);
void runRecover(Session& session);
void runRepair(Session& session);
void runSalvage(Session& session);
void runTruncate(Session& session);
void runClean(Session& session);
void runUndo(Session& session);
void runResume(Session& session);
void runPlace(Session& session);
void runRescue(Session& session);
void runHistory(Session& session);

} // namespace app
