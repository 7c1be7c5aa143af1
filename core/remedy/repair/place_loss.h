#pragma once
// Which records go with the original when `seglens place COPY ORIGINAL` replaces it by the copy.

#include <string>
#include <vector>

#include "core/broker/startup/lost_range.h"
#include "core/records/compare/compare.h"

namespace core {

/// The side of each directory in the comparisons that `place` makes.
inline constexpr CopySide kSideOfOriginal = CopySide::A;
inline constexpr CopySide kSideOfCopy = CopySide::B;

struct PlaceLoss {
    std::vector<LostRange> ranges;       // intact in the original, but absent, corrupt or different in the copy
    std::vector<LostRange> givenUp = {}; // corrupt in the original, so their absence loses nothing but leaves a gap
    std::vector<std::string> partitions; // the partition dirs that occur in `ranges`
};

/// Adds what one partition loses. `compared` is the comparison of `original` with its copy. Reads the original's log
/// again if it is corrupt.
void addPlaceLoss(PlaceLoss& loss, const PartitionDir& original, const Comparison& compared, const RunContext& context);

/// Counts the original's batches that compare in this way with the copy.
std::uint64_t batchesOfOriginal(const Comparison& compared, RangeState state);

} // namespace core
