#pragma once
// Puts what a repair loses into words, with the partition of each loss.

#include <span>

#include "core/change/plan.h"

namespace core {

/// Returns the text that follows "You lose", which is a list of the lost records and then a sentence about each
/// transaction whose outcome can change. It is empty if nothing is lost. The replicas of a partition lose the same
/// offsets, which are named once.
Text lossText(std::span<const LostRange> lost, std::span<const ChangedTransaction> transactions);

} // namespace core
