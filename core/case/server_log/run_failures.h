#pragma once
// Names the cause of a run that failed, or that never became ready. An `index` is one into the runs of the draft.

#include "core/case/server_log/story_draft.h"

namespace core {

/// Returns the match that best explains why a run or one of its log directories failed, or null if the log has none. If
/// a line of that match ended the run, that line becomes its quote. The run must have a firstFailure().
LogMatch* chooseCauseOfFailure(StoryDraft& draft, const BrokerRun& run);

/// Returns what a start was still waiting for when its log ended, or null if the log shows nothing of the kind.
/// An example is a quorum that cannot be reached. The draft is not changed; only the result lets the caller change it.
LogMatch* obstacleToStart(StoryDraft& draft, const BrokerRun& run);

/// Gives the cause of a failed run its role.
void explainFailure(StoryDraft& draft, std::size_t index);

/// Says why a start neither succeeded nor failed: it is waiting for something, or it was stopped or killed. The run
/// must have an obstacleToStart(), a signal or a next run, since otherwise it may simply be going on. After a single
/// signal outside log recovery it adds nothing, and the signal's own line stays in the story as a note.
void explainUnfinishedStart(StoryDraft& draft, std::size_t index);

} // namespace core
