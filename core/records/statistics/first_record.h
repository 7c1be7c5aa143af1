#pragma once
// The time at which a segment's records begin. Kafka itself goes by the largest timestamp of the first batch, which is
// SegmentGlance::firstTimestamp.

#include "core/storage/segment/partition.h"

namespace core {

/// The timestamp of the segment's first record. If the first batch yields no record, its largest timestamp.
std::optional<TimestampMs> firstRecordTime(const PartitionDir& partition, const Segment& segment,
                                           const SegmentGlance& glance);

} // namespace core
