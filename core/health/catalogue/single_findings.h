#pragma once
// Names for the findings that a rule singles out and that share no trait with others.

#include "core/health/catalogue/traits.h"

namespace core {

inline constexpr FindingSet kCorruptProducerSnapshot{.ids = "psnap-corrupt"};
inline constexpr FindingSet kFailedStartup{.ids = "startup-fails"};
inline constexpr FindingSet kDivergedReplica{.ids = "replica-diverged"};
inline constexpr FindingSet kGroupBelowLogStart{.ids = "group-offset-below-start"};

/// The metadata log is corrupt on all voters. Its title names the topics that vanish, which a count of discarded
/// metadata records would only obscure.
inline constexpr FindingSet kTopicsVanish{.ids = "kraft-topics-lost"};

} // namespace core
