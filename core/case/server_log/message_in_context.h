#pragma once
// Corrects the message of an entry by what its words alone do not show.

#include "core/case/server_log/run_tracker.h"

namespace core {

/// Returns what the entry means with its stack trace and after the lines before it, which `digest` and `runs` have
/// seen. The result is null if it is no known message.
const LogMessage* messageInContext(const EntryMatch& found, const LoggedEntry& entry, const LogDigest& digest,
                                   const RunTracker& runs);

} // namespace core
