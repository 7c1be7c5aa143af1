#pragma once
// Proves that a source holds the same log as the target, before any of its batches are copied.

#include "core/remedy/repair/restore/piece_locator.h"
#include "core/remedy/repair/restore/restore_target.h"

namespace core {

/// Returns the proof as a sentence for the plan. Throws a refusal if the logs differ, or if nothing shows that they are
/// the same.
Text proveSameLog(const RestoreTarget& target, std::size_t source, const PieceLocator& locator);

} // namespace core
