#pragma once
// The checks of the offset index and the time index that take part in the walk of a partition.

#include "core/diagnosis/check_support/walk_check.h"

namespace core {

std::unique_ptr<WalkCheck> makeOffsetIndexCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeTimeIndexCheck(CheckContext& context);

} // namespace core
