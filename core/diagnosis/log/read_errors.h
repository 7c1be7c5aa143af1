#pragma once
// The finding for a file that the disk fails to read. The walk reports segments, because it knows their offsets
// (reading_check.cpp). Any other read is known only from ReadFailures.

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/io/directory.h"
#include "core/io/read_failures.h"

namespace core {

inline constexpr const char* kReadErrorFinding = "file-read-error";

/// Adds the positions of the unreadable `runs`, of which there is at least one.
void addUnreadableRuns(FindingDraft& finding, const std::vector<ByteSpan>& runs);

/// One finding for each file or directory of `logDir` that has failed. `reported` has the paths of those that have
/// one already, as Directory::displayPath() gives them.
std::vector<Finding> checkReadErrors(const Directory& logDir, const ReadFailures& failures,
                                     const std::set<std::string>& reported);

} // namespace core
