#pragma once
// Compares the replicas of a partition by the sizes of their segments, where some of those were not sent. A follower
// stores the leader's batches byte for byte, so the same offsets take the same number of bytes on every replica.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

/// Returns a request for each replica that was not sent, of the partitions whose sizes differ without a reason.
std::vector<Finding> compareListedSizes(const Case& subject, const RunContext& context);

} // namespace core
