#pragma once
// No CRC covers the base offset of a batch, so a consumer that arrives at a wrong one believes it. It drops all records
// below its position, and fetches next from behind the last batch of the response.
//   - Too high: its position jumps ahead, and it drops the intact records that follow.
//   - Too low: it drops the records of that batch which it seems to have read.
//   - If a response ends with that batch, the next fetch can be out of range, or lead back to the same response.

#include "core/broker/fetch/fetch_effect.h"
#include "core/format/batch.h"

namespace core {

struct MisnumberedBatch {
    BatchHeader header = {};
    Offset from = {}; // the offsets that it should have
    Offset to = {};   // exclusive
    Offset segmentEnd = {};
    Offset logEnd = {};
};

/// The end of the offsets that a consumer can miss behind a batch whose offsets are too high. Reads one fetch of `log`.
Offset endOfOffsetsMissedBehind(Bytes log, const MisnumberedBatch& batch);

/// Adds what happens to a consumer that comes from lower offsets.
void addEffectsOfArrival(ConsumerEffects& effects, Bytes log, const MisnumberedBatch& batch);

} // namespace core
