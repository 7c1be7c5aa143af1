#pragma once
// A fetched copy can have a wrong header or a flipped bit, which its own host corrects without a loss. Left as it is,
// it would seem to lack those records, and another host might give them up. So it is corrected too, but only in memory.

#include "core/case/open_case.h"

namespace core {

/// openCase() for paths that may include Case::peerCopies(). A copy that cannot be corrected stays as it is.
Case openCaseWithCorrectedCopies(SortedPaths sorted, const StartOptions& given, const std::string& backupRoot,
                                 const RunContext& context);

} // namespace core
