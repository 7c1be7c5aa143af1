#pragma once
// Signs that a log's oldest segments were taken away, and put back by hand after its broker had run without them.

#include "core/storage/segment/partition.h"

namespace core {

class Case;

struct PutBackSigns {
    /// The base offset of the segment with which the log seems to have begun meanwhile. Deleting small files by hand
    /// leaves the same signs, so a hold takes another replica that bears them out
    /// (core/diagnosis/replica_states/put_back_records.h).
    std::optional<Offset> end = {};
    /// Neither an upgrade from Kafka 2.7 or older nor deleted indexes explain them, so one host alone has a doubt.
    bool areUnexplained = false;
};

/// The signs are missing files. One that a repair has rebuilt still counts as missing until the broker has run.
PutBackSigns putBackSignsOf(const PartitionDir& partition, const Case& subject, std::size_t logDir);

} // namespace core
