#include "core/storage/segment/txn_marker.h"

#include <array>

#include "core/format/codec/batch_writer.h"

namespace core {

namespace {

// Key and value start with a version, which is 0.
constexpr std::size_t kMarkerVersionBytes = 2;
constexpr std::size_t kMarkerKeyBytes = 4;
constexpr std::size_t kMarkerValueBytes = 6;

} // namespace

std::optional<TxnMarker> readTxnMarker(BatchDecoder& decoder, Bytes log, const BatchHeader& header)
{
    std::optional<TxnMarker> marker;
    if (!header.isControl() || header.producerId < 0) {
        return marker;
    }
    decoder.decode(log, header, [&](const Record& record) {
        const std::optional<std::int16_t> type = record.key ? controlType(*record.key) : std::nullopt;
        const bool abort = type == static_cast<std::int16_t>(ControlType::Abort);
        const bool commit = type == static_cast<std::int16_t>(ControlType::Commit);
        if ((abort || commit) && record.value && record.value->size() >= kMarkerValueBytes) {
            marker = TxnMarker{.offset = header.baseOffset,
                               .leaderEpoch = header.partitionLeaderEpoch,
                               .producerId = header.producerId,
                               .producerEpoch = header.producerEpoch,
                               .coordinatorEpoch = loadBe<std::int32_t>(record.value->data() + kMarkerVersionBytes),
                               .abort = abort,
                               .timestamp = header.maxTimestamp};
            // LogAppendTime overwrites the max timestamp, but the base timestamp is still the marker's own.
            if (header.timestampType() == TimestampType::LogAppendTime) {
                marker->timestamp = header.baseTimestamp;
                marker->appendTime = header.maxTimestamp;
            }
        }
        return false; // only the first record counts
    });
    return marker;
}

std::vector<std::byte> writeTxnMarker(const TxnMarker& marker)
{
    std::array<std::byte, kMarkerKeyBytes> key = {};
    std::array<std::byte, kMarkerValueBytes> value = {};
    storeBe(&key[kMarkerVersionBytes],
            static_cast<std::int16_t>(marker.abort ? ControlType::Abort : ControlType::Commit));
    storeBe(&value[kMarkerVersionBytes], marker.coordinatorEpoch);

    BatchWriter writer({.baseOffset = marker.offset,
                        .lastOffset = marker.offset,
                        .maxTimestamp = marker.appendTime.value_or(marker.timestamp),
                        .producerId = marker.producerId,
                        .partitionLeaderEpoch = marker.leaderEpoch,
                        .producerEpoch = marker.producerEpoch,
                        .attributes = static_cast<std::int16_t>(kTransactionalAttribute | kControlAttribute |
                                                                (marker.appendTime ? kAppendTimeAttribute : 0))});
    Record record;
    record.offset = marker.offset;
    record.timestamp = marker.timestamp;
    record.key = Bytes(key);
    record.value = Bytes(value);
    writer.add(record);
    return writer.finish();
}

} // namespace core
