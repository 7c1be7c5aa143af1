#pragma once
// The common case of every scan, inline: a batch of magic 2 whose CRC matches.

#include "core/base/checksum.h"
#include "core/format/batch.h"
#include "core/format/batch_layout.h"

namespace core {

namespace v2 {
inline constexpr auto kBaseOffset = place<std::int64_t>(kBatchV2, "baseOffset");
inline constexpr auto kBatchLength = place<std::int32_t>(kBatchV2, "batchLength");
inline constexpr auto kLeaderEpoch = place<std::int32_t>(kBatchV2, "partitionLeaderEpoch");
inline constexpr auto kMagic = place<std::int8_t>(kBatchV2, "magic");
inline constexpr auto kCrc = place<std::uint32_t>(kBatchV2, "crc");
inline constexpr auto kAttributes = place<std::int16_t>(kBatchV2, "attributes");
inline constexpr auto kLastOffsetDelta = place<std::int32_t>(kBatchV2, "lastOffsetDelta");
inline constexpr auto kBaseTimestamp = place<std::int64_t>(kBatchV2, "baseTimestamp");
inline constexpr auto kMaxTimestamp = place<std::int64_t>(kBatchV2, "maxTimestamp");
inline constexpr auto kProducerId = place<std::int64_t>(kBatchV2, "producerId");
inline constexpr auto kProducerEpoch = place<std::int16_t>(kBatchV2, "producerEpoch");
inline constexpr auto kBaseSequence = place<std::int32_t>(kBatchV2, "baseSequence");
inline constexpr auto kRecordsCount = place<std::int32_t>(kBatchV2, "recordsCount");
} // namespace v2

[[gnu::always_inline]] inline void readV2Fields(const std::byte* entry, BatchHeader& header)
{
    header.baseOffset = {load(entry, v2::kBaseOffset)};
    header.partitionLeaderEpoch = load(entry, v2::kLeaderEpoch);
    header.crc = load(entry, v2::kCrc);
    header.attributes = load(entry, v2::kAttributes);
    header.lastOffsetDelta = load(entry, v2::kLastOffsetDelta);
    header.baseTimestamp = {load(entry, v2::kBaseTimestamp)};
    header.maxTimestamp = {load(entry, v2::kMaxTimestamp)};
    header.producerId = load(entry, v2::kProducerId);
    header.producerEpoch = load(entry, v2::kProducerEpoch);
    header.baseSequence = load(entry, v2::kBaseSequence);
    header.count = load(entry, v2::kRecordsCount);
    header.lastOffset = header.baseOffset + header.lastOffsetDelta;
}

/// Reads the batch at `pos` (at most the size of `log`) into `header`. False leaves `header` unchanged: the entry has
/// another format, is corrupt, or is so large that the caller should be able to stop during its CRC.
[[gnu::always_inline]] inline bool readValidBatch(Bytes log, std::uint64_t pos, BatchHeader& header)
{
    constexpr std::uint64_t kMaxBytes = kLogOverhead + (std::uint64_t{1} << 20);
    if (log.size() - pos < kMinBatchBytesV2) {
        return false;
    }

    // The CRC covers the bytes from the attributes to the end of the batch.
    const std::byte* const entry = log.data() + pos;
    const std::uint64_t size = kLogOverhead + static_cast<std::uint32_t>(load(entry, v2::kBatchLength));
    if (load(entry, v2::kMagic) != 2 || size < kMinBatchBytesV2 || size > kMaxBytes || size > log.size() - pos ||
        crc32c({entry + v2::kAttributes.at, size - v2::kAttributes.at}) != load(entry, v2::kCrc)) {
        return false;
    }

    header.pos = {static_cast<std::int64_t>(pos)};
    header.size = size;
    header.magic = 2;
    readV2Fields(entry, header);
    return true;
}

} // namespace core
