#pragma once
// Judges the merged logs of one broker, and so turns a draft into its story.

#include "core/case/server_log/current_or_past.h"
#include "core/case/server_log/story_draft.h"

namespace core {

/// Gives each match its role, and adds the messages that follow from the runs. `cluster` has the starts and stops of
/// all nodes whose logs were read.
LogStory tellStory(StoryDraft draft, const ClusterTimeline& cluster);

} // namespace core
