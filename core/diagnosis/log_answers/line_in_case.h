#pragma once
// Some log lines are a problem only if the rest of the case allows it: the cluster metadata, or the other nodes' logs.

#include "core/case/case.h"
#include "core/case/server_log/log_story.h"

namespace core {

/// Returns the match as the case lets it stand. This is for a match that no finding about the files confirms.
LogMatch heldAgainstCase(LogMatch match, const LogStory& story, const Case& subject);

} // namespace core
