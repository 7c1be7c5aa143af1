#pragma once
// Whether the records of a partition are the filler of `seglens scrub`, which must never reach real data.

#include "core/storage/segment/partition.h"

namespace core {

/// From the least to the most surely scrubbed. bringsFiller() relies on this order.
enum class RecordOrigin : std::uint8_t {
    None, // there is no record to tell by
    Real,
    Uniform,      // the values are like filler, as those of a load test can be, and the log dir is no scrubbed one
    Ambiguous,    // the same without a log dir that tells
    LikeScrubbed, // records of a shape that only an unmarked copy of Seglens 0.2.0 has
    Scrubbed      // a batch, the directory or its meta.properties is marked
};

/// Reads the first header of each segment and, unless they are filler, one record.
RecordOrigin recordOriginOf(const PartitionDir& partition);

/// By its meta.properties, whose comments are filler.
bool isScrubbedLogDir(const Directory& logDir);

/// Whether copying from `source` would put filler into a partition that is no scrubbed copy itself.
bool bringsFiller(RecordOrigin source, RecordOrigin target);
bool bringsFiller(const PartitionDir& source, const PartitionDir& target);
/// For each of these copies of one partition, whether it would bring filler into another one of them.
std::vector<bool> fillerAmong(const std::vector<const PartitionDir*>& copies);

/// Refused: `path` was scrubbed.
Error scrubbedSource(const std::string& path);

} // namespace core
