#pragma once
// Chooses between two messages that one fault has caused.

#include "core/case/server_log/story_draft.h"

namespace core {

/// Gives each general message the role Past, which makes it a mere note, if a more exact one about the same fault is
/// current. This is called for every story, once each match is Current or Past.
void demoteGeneralMessages(StoryDraft& draft);

/// `general` has been chosen as the cause of a failed run. If the story has a more exact match about the same fault,
/// this returns that match and gives `general` the role Past. Otherwise it returns `general`.
LogMatch& preferExactMatch(StoryDraft& draft, LogMatch& general);

} // namespace core
