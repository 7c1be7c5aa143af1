#pragma once
// The problems that can be shown before the full check has ended, for someone who would otherwise wait hours: those
// that need no reading of the logs, and then the others as they are found.

#include "core/diagnosis/check_case/case_size.h"
#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// Gives `found` the first problem of each file as soon as it is seen. They are preliminary: the full check may find
/// another cause, or that other replicas make one harmless. Does nothing if the case is quick to read.
void glanceFirst(const Case& subject, const CaseSize& size, const RunContext& context,
                 const std::function<void(Finding)>& found);

/// Whether a finding of AssessEvents::finding is a problem whatever the rest of the check shows.
bool isProblemSoFar(const Finding& finding);

/// The same for one of AssessEvents::early, whose partition is still being read. That holds only for corrupt bytes,
/// and not for those at the end of a log, which a copy or a running broker can explain.
bool isCorruptInItself(const Finding& finding);

} // namespace core
