#pragma once
// A follower that lags for longer than delete.retention.ms can miss a transaction marker, because the leader's cleaner
// has removed it. The transaction then hangs on that replica alone, and an abort could reverse its outcome.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

/// Replaces the advice to abort a hanging transaction, if an intact replica shows that it has ended. `troubled` are the
/// partitions whose replicas differ. Any other finding stays as it is.
void noteMissedMarker(Finding& finding, const Case& subject, std::span<const SurveyedPartition> troubled,
                      const RunContext& context);

} // namespace core
