#pragma once
// Local segments of a tiered topic that outlive their local retention.

#include "core/diagnosis/check_support/check_context.h"

namespace core {

void checkTieredStorage(CheckContext& context, const CheckOptions& options, const RunContext& run);

} // namespace core
