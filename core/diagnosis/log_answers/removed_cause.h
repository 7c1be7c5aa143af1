#pragma once
// A failed startup stays the last line of a server log until the next startup. If that line still counted after its
// fix, the user would get the same step forever. Many causes show without reading a record, so even a glance or the
// collector's small files can tell that they are gone.

#include "core/case/case.h"
#include "core/diagnosis/incidents/verdict.h"

namespace core {

struct LoggedLine;

/// Whether the check has looked at all that can cause this line, in the log directory that the line names. The caller
/// knows that no finding explains the line.
bool wouldCauseShow(const LoggedLine& line, const Case& subject, const Coverage& coverage);

} // namespace core
