#pragma once
// What a repair loses, in words, with the partition of each loss.

#include <span>

#include "core/change/plan.h"

namespace core {

/// Whole sentences; empty if nothing is lost. The replicas of a partition lose the same offsets, which are named once.
Text lossText(std::span<const LostRange> lost, std::span<const ChangedTransaction> transactions);

} // namespace core
