#pragma once
// Kafka's own consumer. Unlike the broker, it checks the magic byte and the CRC of each batch. It drops records below
// its position, and with read_committed those of the transactions that the response lists as aborted. Its next fetch
// begins behind the last whole batch of a response.

#include "core/broker/fetch/served_log.h"
#include "core/storage/segment/decode.h"

namespace core {

/// What a consumer makes of the bytes at one position of a response.
enum class Reception : std::uint8_t {
    Accepted,
    Incomplete, // as is usual at the end of a response, so it fetches again
    BadFrame,   // the length or the magic byte
    BadCrc,
    Undecodable
};

Reception receptionAt(Bytes log, std::uint64_t position);

/// After a KafkaException, poll() first returns the records that it has. But bytes that only look like a compressed
/// message of the old formats cause other exceptions.
bool failsWholePollAt(Bytes log, std::uint64_t position);

struct ConsumedBatch {
    const Segment& segment;
    const BatchHeader& header;
    std::optional<ControlType> marker = {};
    bool isDropped = false; // as aborted
};

struct ConsumerSinks {
    /// Returns false to stop before this batch.
    std::function<bool(const ConsumedBatch&)> batch = {};
    /// Without it, only headers and markers are read, and the batches are taken for intact.
    std::function<void(const Record&)> record = {};
};

struct ConsumerEnd {
    enum class Reason : std::uint8_t {
        LogEnd, // or the last stable offset
        Exception,
        Stall, // it fetches again and again, without records or an exception
        Loop,
        Stopped
    };
    Reason reason = Reason::LogEnd;
    Offset position = {};
    /// The last records given to the sink never reach the application, because their poll() ends in the exception.
    std::int64_t withheldRecords = 0;
};

/// Reads from the offset of `first` for as long as a consumer would, with auto.offset.reset=none.
ConsumerEnd consume(ServedLog& log, const FetchRequest& first, const ConsumerSinks& sinks);

} // namespace core
