#pragma once
// A filter on a field cannot judge a record whose fields cannot be read. That must not pass for "no match".

#include <cstdint>

#include "core/base/text.h"

namespace core {

/// "3 values were not searched: ...". Empty for 0.
Text unsearchedValuesNote(std::int64_t values);

} // namespace core
