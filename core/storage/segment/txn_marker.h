#pragma once
// The control batch that ends a transaction (record batches 5): reading one, and writing one as a broker does.

#include <optional>
#include <vector>

#include "core/storage/segment/decode.h"

namespace core {

/// Of the whole batch. Only a delete horizon, which compaction sets once the transaction has no records, adds to it.
inline constexpr std::uint64_t kMarkerBytes = 78;

struct TxnMarker {
    Offset offset = {};
    std::int32_t leaderEpoch = -1;
    std::int64_t producerId = -1;
    std::int16_t producerEpoch = -1;
    std::int32_t coordinatorEpoch = 0;
    bool abort = false;
    TimestampMs timestamp = {-1};
    std::optional<TimestampMs> appendTime = {}; // with LogAppendTime
};

/// Nothing unless the batch is a control batch whose first record is a COMMIT or ABORT marker.
std::optional<TxnMarker> readTxnMarker(BatchDecoder& decoder, Bytes log, const BatchHeader& header);
std::vector<std::byte> writeTxnMarker(const TxnMarker& marker);

} // namespace core
