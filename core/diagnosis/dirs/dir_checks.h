#pragma once
// The checks of checkpoints and leftover files that take part in the walk of a partition.

#include "core/diagnosis/check_support/walk_check.h"

namespace core {

std::unique_ptr<WalkCheck> makeCheckpointCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeModifiedTimeCheck(CheckContext& context);
std::unique_ptr<WalkCheck> makeSwapCheck(CheckContext& context);

} // namespace core
