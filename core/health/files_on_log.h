#pragma once
// What the files say about a logged message beyond the findings that confirm it. They overrule the log about today's
// bytes, explain a loss that has been made good, and can name a limit that the message only hints at.

#include "core/case/case.h"
#include "core/server_log/log_reader.h"

namespace core {

/// `broker` wrote the log, and is null if its files are not in the case. `intact`: all of them were read, and have no
/// problem.
LogMatch heldAgainstFiles(LogMatch match, const Case& subject, const Broker* broker, bool intact);

} // namespace core
