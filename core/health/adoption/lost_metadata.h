#pragma once
// Brokers whose next start, or last one, uses metadata that knows none of their partitions, although the right metadata
// still exists: in ZooKeeper, or in the copy of a broker whose controllers came back empty.

#include "core/case/case.h"
#include "core/health/catalogue/finding.h"

namespace core {

std::vector<Finding> checkLostMetadata(const Case& subject, const std::string& workingDir, const RunContext& context);

} // namespace core
