#pragma once
// The checks of producer state and transactions that take part in the walk of a partition.

#include "core/diagnosis/check_support/walk_check.h"

namespace core {

std::unique_ptr<WalkCheck> makeProducersCheck(CheckContext& context, const RunContext& run);

} // namespace core
