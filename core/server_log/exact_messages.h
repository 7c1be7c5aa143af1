#pragma once
// Chooses between two messages that one fault has caused.

#include "core/server_log/story_draft.h"

namespace core {

/// Turns each general message into history if a more exact one about the same fault is current.
void demoteGeneralMessages(StoryDraft& draft);

/// Returns a more exact match about the same fault as `general`, which then becomes history. If the story has none, it
/// returns `general`.
LogMatch& preferExactMatch(StoryDraft& draft, LogMatch& general);

} // namespace core
