#include "core/records/statistics/first_record.h"

#include "core/storage/segment/decode.h"

namespace core {

std::optional<TimestampMs> firstRecordTime(const PartitionDir& partition, const Segment& segment,
                                           const SegmentGlance& glance)
{
    if (!glance.firstTimestamp || glance.firstBatch->timestampType() == TimestampType::LogAppendTime) {
        return glance.firstTimestamp;
    }

    // The old formats have no base timestamp, and the cleaner can put the delete horizon in its place.
    const BatchHeader& batch = *glance.firstBatch;
    TimestampMs first{-1};
    if (!batch.isLegacy() && !batch.hasDeleteHorizon()) {
        first = batch.baseTimestamp;
    } else if (const Result<FileContent> log = openFile(partition, segment.log.name);
               log && frameAt(log.value().bytes(), 0).state == Frame::State::Whole) {
        BatchDecoder().decode(log.value().bytes(), batch, [&first](const Record& record) {
            first = record.timestamp;
            return false;
        });
    }
    return first.value >= 0 ? first : glance.firstTimestamp;
}

} // namespace core
