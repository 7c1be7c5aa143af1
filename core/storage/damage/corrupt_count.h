#pragma once
// How many records corrupt bytes held. Their own header may be what is wrong, and in a compacted log the offsets around
// them only give a limit.

#include "core/format/batch.h"
#include "core/storage/damage/known_damage.h"

namespace core {

struct CorruptCount {
    std::uint64_t records = 0;
    bool isUpperBound = false;
};

/// `corrupt` reaches from one valid batch to the next, or to the end of the file. `offsets` is the number of offsets
/// that are left for it. Transaction markers count as records.
CorruptCount countCorruptRecords(const FileContent& log, ByteSpan corrupt, std::uint64_t offsets);

/// For a batch that fails its CRC and that nothing follows, so that only its own header tells. `expected` is the offset
/// at which it should begin. The result is at least 1.
CorruptCount countByOwnHeader(const BatchHeader& header, Offset expected);

/// Where the offsets before a valid batch end. A compressed message of magic 0 or 1 is decompressed for that, because
/// its header names only its last offset.
Offset firstOffsetInBatch(Bytes log, const BatchHeader& header);

} // namespace core
