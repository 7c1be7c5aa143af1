#pragma once
// The wall clock. Core reads it only through RunContext::clock, so that a caller can pass another one.

#include <functional>

#include "core/base/id.h"

namespace core {

inline constexpr std::int64_t kMsPerHour = 3'600'000;
inline constexpr std::int64_t kMsPerDay = 24 * kMsPerHour;
inline constexpr std::int64_t kYear10000 = 253'402'300'800'000; // in ms since 1970

using Clock = std::function<TimestampMs()>;

TimestampMs systemTime();

} // namespace core
