#pragma once
// The findings for which the steps take values or commands from the broker's origin.

#include "core/health/catalogue/traits.h"

namespace core {

inline constexpr FindingSet kMalformedCheckpointToMove{.ids = "ck-malformed"};
inline constexpr FindingSet kLacksSegmentsToDecide{.ids = "segments-needed"};
inline constexpr FindingSet kLostMetaProperties{.ids = "meta-missing meta-invalid"};
inline constexpr FindingSet kEmptyLogDirOfNode{.ids = "replica-log-dir-empty"};

} // namespace core
