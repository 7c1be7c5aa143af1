#pragma once
// The settings that give a broker the node ID or the cluster ID which is stored in its log directory.

#include "core/case/case.h"
#include "core/case/server_log/log_digest.h"

namespace core {

/// For a logged refusal of an ID, returns the fix with the stored value that the line names. Returns an empty text for
/// any other line. `broker` is null if its files are not in the case.
Text fixWithStoredId(const LogMatch& match, const Broker* broker);

} // namespace core
