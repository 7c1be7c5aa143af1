#pragma once
// What a check cannot vouch for although it has read everything. None of this is a warning: healthy brokers have it
// too.

#include "core/case/case.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// For the line of what was read. A segment that was deleted with its indexes leaves the same gap as the log cleaner.
/// Empty if compaction explains no offset.
Text unverifiedGapsClause(const Assessment& checked);
/// The same for that number of partitions.
Text unverifiedGapsClause(std::uint64_t partitions);

/// Makes the verdict name such partitions if the user has named them, or if they have a problem. It also names the
/// files that Seglens does not know, directly in a log dir or a named partition dir.
void nameUnverifiedParts(Assessment& checked, const Case& subject);

} // namespace core
