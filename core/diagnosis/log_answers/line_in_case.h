#pragma once
// Some log lines are a problem only if the rest of the case allows it: the cluster metadata, or the other nodes' logs.

#include "core/case/case.h"
#include "core/case/server_log/log_story.h"

namespace core {

/// Whether the log has this message for the partition, or without saying for which.
bool mayHaveLogged(const LogStory& story, std::string_view messageId, const std::string& dir);

/// Returns the match as the case lets it stand. This is for a match that no finding about the files confirms.
LogMatch heldAgainstCase(LogMatch match, const LogStory& story, const Case& subject);

} // namespace core
