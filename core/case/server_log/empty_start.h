#pragma once
// A broker that starts without its partitions, or in a cluster that has forgotten them.

#include "core/case/server_log/story_draft.h"

namespace core {

/// Adds the message that the broker has lost partitions between two runs, if its logs show or suggest that. It also
/// sets `startedEmpty` of the story.
void explainEmptyStart(StoryDraft& draft);

/// Adds the message that the cluster's metadata is new, if the last run met such metadata with partitions on its disks.
void explainNewMetadata(StoryDraft& draft);

} // namespace core
