#pragma once
// The findings about records that the broker does not serve, although they are not lost.

#include "core/health/catalogue/traits.h"

namespace core {

inline constexpr FindingSet kRotatedSegment{.ids = "seg-rotated"};
inline constexpr FindingSet kRecordsInStray{.ids = "dir-stray-has-records"};
inline constexpr FindingSet kNfsLeftover{.ids = "fs-nfs-leftover"};

} // namespace core
