#pragma once
// What a LostRange stands for. Journals do not store that, so it follows from the members that are set.

#include "core/change/plan.h"

namespace core {

/// Only the first kind leaves a gap in the offsets.
enum class KindOfLoss : std::uint8_t {
    Offsets,           // the records from `from` up to `to`
    OpenEnd,           // whatever a vanished partition had from `from` on, which no file tells
    BytesWithoutBatch, // `bytes` that hold no complete batch, such as a partly written one
    RepeatingBatches,  // `records` in `bytes` of valid batches, whose offsets earlier batches have too
    OnlyOnThisReplica  // `records` that a restore drops, such as the diverged end of this replica's log
};

inline KindOfLoss kindOfLoss(const LostRange& lost)
{
    if (lost.records == 0) { // it is set only where the offsets do not count what is lost
        if (lost.from < lost.to) {
            return KindOfLoss::Offsets;
        }
        return lost.bytes > 0 ? KindOfLoss::BytesWithoutBatch : KindOfLoss::OpenEnd;
    }
    return lost.bytes > 0 ? KindOfLoss::RepeatingBatches : KindOfLoss::OnlyOnThisReplica;
}

} // namespace core
