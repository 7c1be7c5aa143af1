#pragma once
// What the files say about a logged message beyond the findings that confirm it. They clear the disk of a CRC
// error, explain a loss that has been made good, and can name a limit that the message only hints at.

#include "core/case/case.h"
#include "core/case/server_log/log_reader.h"

namespace core {

/// `broker` wrote the log, and is null if its files are not in the case.
LogMatch heldAgainstFiles(LogMatch match, const Case& subject, const Broker* broker);

} // namespace core
