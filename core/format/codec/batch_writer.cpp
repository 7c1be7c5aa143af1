#include "core/format/codec/batch_writer.h"

#include <algorithm>

#include "core/format/batch_layout.h"
#include "core/format/codec/codec.h"

namespace core {

namespace {

void appendWithLength(std::vector<std::byte>& out, std::optional<Bytes> bytes)
{
    appendVarint(out, bytes ? static_cast<std::int32_t>(bytes->size()) : -1);
    if (bytes) {
        out.insert(out.end(), bytes->begin(), bytes->end());
    }
}

} // namespace

void BatchWriter::add(const Record& record)
{
    // In a batch with a delete horizon, baseTimestamp holds that horizon instead of the first record's time.
    if (count_ == 0 && !header_.hasDeleteHorizon()) {
        header_.baseTimestamp = record.timestamp;
    }
    if (header_.timestampType() == TimestampType::CreateTime) {
        header_.maxTimestamp = count_ == 0 ? record.timestamp : std::max(header_.maxTimestamp, record.timestamp);
    }
    ++count_;

    // The record is built in body_ first, because its length precedes it.
    body_.assign(1, std::byte{0}); // attributes
    appendVarlong(body_, record.timestamp - header_.baseTimestamp);
    appendVarint(body_, static_cast<std::int32_t>(record.offset - header_.baseOffset));
    appendWithLength(body_, record.key);
    appendWithLength(body_, record.value);
    appendVarint(body_, static_cast<std::int32_t>(record.headers.size()));
    for (const RecordHeader& each : record.headers) {
        appendWithLength(body_, each.key);
        appendWithLength(body_, each.value);
    }
    appendWithLength(records_, Bytes(body_));
}

std::vector<std::byte> BatchWriter::finish() const
{
    const bool empty = count_ == 0;
    const auto payload = empty || header_.codec() == CodecId::None ? records_ : compress(header_.codec(), 2, records_);
    std::vector<std::byte> batch(kMinBatchBytesV2 + payload.size());
    std::byte* const out = batch.data();
    std::ranges::copy(payload, out + kMinBatchBytesV2);

    // A batch without records has no codec and no delete horizon. The CRC comes last, as it covers the other fields.
    const int dropped = empty ? kCodecAttribute | kDeleteHorizonAttribute : 0;
    store(out, place<std::int64_t>(kBatchV2, "baseOffset"), header_.baseOffset.value);
    store(out, place<std::int32_t>(kBatchV2, "batchLength"), static_cast<std::int32_t>(batch.size() - kLogOverhead));
    store(out, place<std::int32_t>(kBatchV2, "partitionLeaderEpoch"), header_.partitionLeaderEpoch);
    store(out, place<std::int8_t>(kBatchV2, "magic"), std::int8_t{2});
    store(out, place<std::int16_t>(kBatchV2, "attributes"), static_cast<std::int16_t>(header_.attributes & ~dropped));
    store(out, place<std::int32_t>(kBatchV2, "lastOffsetDelta"),
          static_cast<std::int32_t>(header_.lastOffset - header_.baseOffset));
    store(out, place<std::int64_t>(kBatchV2, "baseTimestamp"), empty ? -1 : header_.baseTimestamp.value);
    store(out, place<std::int64_t>(kBatchV2, "maxTimestamp"), header_.maxTimestamp.value);
    store(out, place<std::int64_t>(kBatchV2, "producerId"), header_.producerId);
    store(out, place<std::int16_t>(kBatchV2, "producerEpoch"), header_.producerEpoch);
    store(out, place<std::int32_t>(kBatchV2, "baseSequence"), header_.baseSequence);
    store(out, place<std::int32_t>(kBatchV2, "recordsCount"), count_);
    store(out, place<std::uint32_t>(kBatchV2, "crc"), computeBatchCrc(batch, 2));
    return batch;
}

} // namespace core
