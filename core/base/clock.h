#pragma once
// The wall clock. Core reads it only through RunContext::clock, so that a caller can pass another one.

#include <functional>

#include "core/base/id.h"

namespace core {

using Clock = std::function<TimestampMs()>;

TimestampMs systemTime();

} // namespace core
