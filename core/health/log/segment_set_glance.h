#pragma once
// What names and sizes of segments tell (health checks 6).

#include "core/health/frame/check_context.h"

namespace core {

void glanceSegmentSet(CheckContext& context);

} // namespace core
