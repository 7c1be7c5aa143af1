#pragma once
// Why a valid index is denser or sparser in one stretch than index.interval.bytes alone would make it.

#include "core/base/text.h"

namespace core {

enum class DensityReason : std::uint8_t {
    SmallerInterval,
    LargerInterval,
    EntriesForAppends,
    BelowInterval,
    LargeBatches,
    RepeatedTimestamps
};

struct DensityReasonWords {
    Text headline = {}; // "Denser, but valid"; empty if a rebuild would write the same
    Text label = {};    // "smaller interval"
    Text explanation = {};
};

DensityReasonWords wordsOfDensity(DensityReason reason);

} // namespace core
