#pragma once
// What the names of a broker's directories add to a logged failure that no finding confirms.

#include "core/diagnosis/log_answers/line_outcome.h"

namespace core {

/// Names a partition of the line that the broker's checkpoints list and that has no directory. The files that are here
/// then say nothing about the line. Empty if there is none.
Text absentPartitionSentence(const LoggedLine& line, const Case& subject);

/// For a start that failed while it loaded logs, as Kafka 0.10.2 does on some -delete directories. Empty if there is no
/// such directory, or if the version is known, so that a finding tells.
Text fixForDottedDeleteDir(const LoggedLine& line, const Case& subject);

/// Whether a startup failed on the name of a directory that has been taken out of the log directory since.
bool wasDirectoryMovedOut(const LoggedLine& line, const Case& subject);

} // namespace core
