#pragma once
// The findings for which the steps take values or commands from the broker's origin, or that say what it has not sent.

#include "core/health/catalogue/traits.h"

namespace core {

inline constexpr FindingSet kLacksSegmentsToDecide{.ids = "segments-needed"};
inline constexpr FindingSet kLeftOutSegments{.ids = "segments-not-sent"};
inline constexpr FindingSet kLostMetaProperties{.ids = "meta-missing meta-invalid"};
inline constexpr FindingSet kEmptyLogDirOfNode{.ids = "replica-log-dir-empty"};

} // namespace core
