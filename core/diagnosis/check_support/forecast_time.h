#pragma once
// The time for which the retention after a startup is predicted.

#include <algorithm>

#include "core/case/case.h"

namespace core {

/// Returns the broker's own time, but none in the future unless the user has given it. Files have such times if the
/// broker's clock was ahead, and it starts again with the corrected one.
inline TimestampMs forecastTimeOf(const Broker& broker, const PartitionDir& partition, const RunContext& context)
{
    const TimestampMs ownTime = broker.timeOf(partition);
    return broker.timeGiven ? ownTime : std::min(ownTime, context.clock());
}

} // namespace core
