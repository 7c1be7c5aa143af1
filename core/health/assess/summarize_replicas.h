#pragma once
// The replicas of several brokers are compared before each is checked. The comparison can do with the summaries that a
// check leaves, but the checks of indexes and records need every batch. So these walk the large logs first, only for
// their summaries, and neither the comparison nor the check proper reads them again.

#include "core/health/assessment.h"

namespace core {

/// Reports nothing. Whatever fails here is met again by the check.
void summarizeReplicas(const Case& subject, const AssessOptions& options, const RunContext& context);

} // namespace core
