#pragma once
// A lookup explains the files as they are. If it goes wrong on a stopped broker, the next startup may change that.

#include "core/case/case.h"
#include "core/storage/segment/lookup.h"

namespace core {

using LookupIn = std::function<Result<LookupResult>(const PartitionDir&)>;

/// Says what the broker finds in the files that its startup leaves. Empty if `now` is right, or stays as it is.
Text lookupAfterStart(const Case& subject, const PartitionDir& partition, const LookupResult& now,
                      const LookupIn& lookUp, const RunContext& context);

} // namespace core
