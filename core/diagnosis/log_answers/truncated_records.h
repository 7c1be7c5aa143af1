#pragma once
// Kafka's line about a truncation below the high watermark proves that consumers could read those records. They are
// lost if every replica is at hand, and none has them.

#include "core/diagnosis/log_answers/line_outcome.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

struct TruncatedRecords {
    std::size_t logDir = 0;
    const LogQuote* quote = nullptr; // in the line's match; it names the partition
    OffsetSpan offsets = {};
};

/// For each partition of the line. Empty unless the files prove the loss of all, and for any other message.
std::vector<TruncatedRecords> recordsLostByTruncation(const LoggedLine& line, const Case& subject);

} // namespace core
