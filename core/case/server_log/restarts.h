#pragma once
// What the starts and stops of a broker show if its last run has not failed. Each function adds at most one message to
// the draft, or gives one a role.

#include "core/case/server_log/story_draft.h"

namespace core {

/// Says how the broker's previous run ended, if it failed or was killed.
void explainEarlierRuns(StoryDraft& draft);

/// Notes a broker that becomes ready and is then stopped by a signal, again and again.
void noteRepeatedStops(StoryDraft& draft);

/// Notes a run that has been loading its logs for a minute or more when the log ends.
void noteLongRecovery(StoryDraft& draft, const BrokerRun& run);

/// Notes a run whose shutdown is still waiting for ZooKeeper when the log ends.
void noteHangingShutdown(StoryDraft& draft, const BrokerRun& run);

} // namespace core
