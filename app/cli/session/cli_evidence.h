#pragma once
// Every command that reads takes the paths that `check` takes. The server logs and settings among them are read first
// and kept in the session, where the command's case finds them. The command itself then only sees paths to data.

#include "app/cli/session/cli_session.h"

namespace app {

/// Reads the evidence among the session's paths, and returns the other paths. If all are evidence, they are all
/// returned, so that the command says what it needs instead.
std::vector<std::string> setEvidenceAside(Session& session);

} // namespace app
