#pragma once
// The times and codecs at both ends of a partition's log, from a bounded number of batch headers.

#include <optional>

#include "core/storage/segment/partition.h"

namespace core {

/// Each member is absent if the search found no batch that tells it.
struct LogEnds {
    std::optional<TimestampMs> oldest = {};
    std::optional<TimestampMs> newest = {};
    std::optional<CodecId> firstCodec = {};
    std::optional<CodecId> lastCodec = {};
};

LogEnds readLogEnds(const PartitionDir& partition);

} // namespace core
