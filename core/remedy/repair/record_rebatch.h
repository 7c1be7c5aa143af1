#pragma once
// Valid batches made of the records that can still be read in a corrupt range.

#include <functional>
#include <vector>

#include "core/storage/damage/readable_records.h"

namespace core {

struct Rebatched {
    std::vector<std::byte> batch;
    std::int64_t records = 0;
    Offset first = {};
    Offset next = {};       // after its last offset
    Offset sourceNext = {}; // after the last offset of the corrupt batch
    ByteSpan source = {};   // the bytes of the file that it stands for
};

/// Makes one uncompressed batch of each unbroken series of records, with their offsets, sequence numbers and flags.
/// Lost offsets lie between the batches, because offsets that are missing inside a batch are the sign of compaction.
/// Control batches are left out, and so are records whose batch header is gone: their time and transaction are unknown.
void rebatch(const FileContent& log, const CorruptRange& range, const RunContext& context,
             const std::function<void(const Rebatched&)>& sink);

} // namespace core
