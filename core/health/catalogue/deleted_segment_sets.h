#pragma once
// The findings that tell whether a .log file was deleted.

#include "core/health/catalogue/traits.h"

namespace core {

inline constexpr FindingSet kHeldSegments{.ids = "seg-deleted-but-open"};

inline constexpr FindingSet kLogFileIsGone{.ids = "dir-empty seg-first-missing seg-compressed replica-absent"};
inline constexpr FindingSet kLogFileIsGoneOrShort{.ids = "seg-missing seg-gap seg-active-missing seg-not-listed"};
/// A file that was truncated is just as short for the broker.
inline constexpr FindingSet kLogFileIsShort{Trait::CorruptTail, "seg-empty-middle idx-position-beyond-log"};

} // namespace core
