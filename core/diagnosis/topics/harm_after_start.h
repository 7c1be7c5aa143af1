#pragma once
// The simulated startup ends once the logs are loaded. After that, two readers in the broker make some damage worse: a
// coordinator that loads its internal partition, and a log cleaner that trusts a transaction index.

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

/// Corrects the effect of the findings that the startup itself leaves alone. They must have their effects on consumers.
void addHarmAfterStart(std::vector<Finding>& findings, const PartitionDir& files, const CleanupPolicy& policy);

/// Whether the log cleaner has taken aborted records of this finding for committed. It has then removed the older
/// values of their keys, which no repair brings back. Returns the offset below which it has done so.
std::optional<Offset> abortedRecordsCleanedBelow(const Finding& finding);

} // namespace core
