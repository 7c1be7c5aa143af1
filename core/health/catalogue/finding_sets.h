#pragma once

#include "core/health/catalogue/traits.h"

namespace core {

/// They say that the cluster metadata does not give a partition directory to its broker.
inline constexpr FindingSet kNotAssignedHere{Trait::ForeignTopicId, "startup-stray"};
/// What the metadata says while brokers are down.
inline constexpr FindingSet kWaitsForBrokers{.ids = "described-unavailable cluster-reassignment-open"};

} // namespace core
