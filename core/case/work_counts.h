#pragma once
// Counts how often this process has opened a case and assessed one. Both are expensive, and tests read the counts to
// make sure that a command or the window does each only once.

#include <atomic>
#include <cstddef>

namespace core {

inline std::atomic<std::size_t> casesOpened = 0;
inline std::atomic<std::size_t> assessmentsMade = 0;

} // namespace core
