#pragma once
// The records of corrupt batches whose bytes can still be read, so that they can be exported before a repair.

#include "core/base/run_context.h"
#include "core/diagnosis/offsets/offset_set.h"
#include "core/io/directory.h"

namespace core {

struct ReadableRecords {
    OffsetSpan offsets = {}; // from the first to the last
    std::int64_t records = 0;
};

/// Finds those at the offsets `discarded` of the partition dir `dir`. This reads the segments with these offsets.
ReadableRecords readableRecordsAmong(const OffsetSet& discarded, const std::shared_ptr<const Directory>& logDir,
                                     const std::string& dir, const RunContext& context);

} // namespace core
