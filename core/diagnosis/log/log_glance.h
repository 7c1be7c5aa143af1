#pragma once
// What the size of a .log tells.

#include "core/diagnosis/check_support/check_context.h"

namespace core {

void glanceLogs(CheckContext& context);

} // namespace core
