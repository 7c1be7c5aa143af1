#pragma once
// The problems that show without reading the logs, for someone who would otherwise wait hours for the full check.

#include "core/health/assess/case_size.h"
#include "core/health/assessment.h"

namespace core {

/// Gives `found` the first problem of each file as soon as it is seen. They are preliminary: the full check may find
/// another cause, or that other replicas make one harmless. Does nothing if the case is quick to read.
void glanceFirst(const Case& subject, const CaseSize& size, const RunContext& context,
                 const std::function<void(Finding)>& found);

} // namespace core
