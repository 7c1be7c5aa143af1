#pragma once
// The settings that give a broker a certain node ID, for the fixes that ask for one.

#include <cstdint>

#include "core/base/text.h"

namespace core {

/// The default of reserved.broker.max.id. In ZooKeeper mode Kafka generates the IDs above it, and refuses to be
/// configured with one of them unless that is turned off.
inline constexpr std::int32_t kHighestConfigurableBrokerId = 1000;

/// Returns a phrase such as "node.id=3" or "broker.id=1001 and broker.id.generation.enable=false".
Text nodeIdSettings(std::int32_t node, bool kraft);

} // namespace core
