#pragma once
// The replicas of several brokers are compared before each is checked. The comparison can do with the summaries that a
// check leaves, but the checks of indexes and records need every batch. So these walk the large logs first, only for
// their summaries, and neither the comparison nor the check proper reads them again.

#include "core/diagnosis/incidents/assessment.h"

namespace core {

/// This reading takes most of the time, so `early` gets the corrupt batches that it meets (first_glance.h). The check
/// finds them again, and meets whatever fails here.
void summarizeReplicas(const Case& subject, const AssessOptions& options, const RunContext& context,
                       const FindingSink& early);

} // namespace core
