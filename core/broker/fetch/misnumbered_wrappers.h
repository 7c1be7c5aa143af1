#pragma once
// A compressed message of the old formats stores only its last offset, and no CRC covers that. If it is wrong, the
// headers show that offsets are out of order, but not which of two neighbours is to blame. Their inner messages do.

#include <set>

#include "core/broker/fetch/served_log.h"

namespace core {

/// Looks at the messages at `suspects`, and at the one before each. Returns the positions of those that would exactly
/// fill the room between their neighbours with another offset.
std::set<std::uint64_t> misnumberedWrappers(ServedLog& log, const Segment& segment,
                                            const std::set<std::uint64_t>& suspects);

} // namespace core
