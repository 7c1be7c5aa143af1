#pragma once
// The offsets that a startup or a repair loses, as a set.

#include <span>

#include "core/broker/startup/lost_range.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// Takes no notice of the partition dirs that the ranges name.
inline OffsetSet offsetsOfRanges(std::span<const LostRange> ranges)
{
    std::vector<OffsetSpan> spans;
    spans.reserve(ranges.size());
    for (const LostRange& range : ranges) {
        spans.push_back({range.from, range.to});
    }
    return OffsetSet(std::move(spans));
}

} // namespace core
