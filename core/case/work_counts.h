#pragma once
// How often this process has done the two expensive things, so that tests can hold the programs to once.

#include <atomic>
#include <cstddef>

namespace core {

inline std::atomic<std::size_t> casesOpened = 0;
inline std::atomic<std::size_t> assessmentsMade = 0;

} // namespace core
