#pragma once
// Findings of the offset ledger, apart from how they are come by (health checks 5 and 6).

#include <optional>
#include <span>

#include "core/diagnosis/check_support/batch_places.h"

namespace core {

/// Places of one segment where a batch does not stand where its offset belongs; `before` is the last offset that the
/// first one contradicts.
struct OffsetFaults {
    BatchPlaces places;
    Offset before = {};
    std::int32_t epochBefore = -1;
    std::optional<Offset> repeatsUpTo; // the last offset of a valid batch that repeats `before` and goes beyond it
    bool areExactCopies = false;       // of earlier batches, and the segment has no other fault
    void add(const BatchHeader& header, Offset last, std::int32_t epoch)
    {
        if (places.empty()) {
            before = last;
            epochBefore = epoch;
        }
        places.add(header);
    }
};

void reportBackwards(CheckContext& context, const Segment& segment, OffsetFaults faults);
void reportBelowBase(CheckContext& context, const Segment& segment, OffsetFaults faults);
/// `lastToo`: the last batch of the segment is too far away as well, which a split by the broker asks for.
void reportOverflow(CheckContext& context, const Segment& segment, OffsetFaults faults, bool lastToo);
/// `first`: the first batch of `segment` that reaches past the start of the next one; `last`: its last offset.
void reportOverlap(CheckContext& context, const Segment& segment, const Segment& next, const BatchHeader& first,
                   Offset last);

} // namespace core
