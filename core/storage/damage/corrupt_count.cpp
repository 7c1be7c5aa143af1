#include "core/storage/damage/corrupt_count.h"

#include <algorithm>
#include <utility>

#include "core/format/batch_layout.h"
#include "core/storage/damage/bit_flip.h"
#include "core/storage/damage/valid_sample.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

/// Whether the CRC shows that `entry` is one batch, of which only the length or a bit outside the count is wrong.
bool isCountProvenByCrc(Bytes entry, BatchHeader header)
{
    constexpr std::uint64_t kLargestTestedEntry = std::uint64_t{16} << 20;
    if (entry.size() > kLargestTestedEntry) {
        return false;
    }
    header.pos = {0};
    const WalkedBatch batch{header, computeBatchCrc(entry, header.magic)};
    if (batch.crcValid()) {
        return true;
    }
    const std::optional<BitFlip> flip = header.size == entry.size() ? findBitFlip(batch) : std::nullopt;
    return flip && (flip->byte < at(kBatchV2, "recordsCount") || flip->byte >= kMinBatchBytesV2);
}

} // namespace

CorruptCount countCorruptRecords(const FileContent& log, ByteSpan corrupt, std::uint64_t offsets)
{
    const Bytes entry = log.bytes(corrupt.from, corrupt.size());
    const std::optional<BatchHeader> header = readTornHeader(entry);
    const bool hasCount = header && !header->isLegacy() && plausibleHeader(*header);
    if (offsets == 0 || (hasCount && std::cmp_equal(header->count, offsets))) {
        return {offsets};
    }

    if (hasCount) {
        // Two fields that agree are not both corrupt.
        const bool countsItsOffsets = header->count == std::int64_t{header->lastOffsetDelta} + 1;
        if ((countsItsOffsets && header->size == entry.size()) || isCountProvenByCrc(entry, *header)) {
            return {static_cast<std::uint64_t>(header->count)};
        }
    }
    return {.records = offsets, .isUpperBound = sampleAround(log, corrupt).showsCompaction};
}

CorruptCount countByOwnHeader(const BatchHeader& header, Offset expected)
{
    constexpr std::uint64_t kSmallestRecordBytes = 7;
    // Even equal records differ in their offsets, so a codec needs about a byte for each.
    const std::uint64_t most = header.codec() == CodecId::None ? header.size / kSmallestRecordBytes : header.size;
    const auto ifPossible = [most](std::int64_t count) {
        return count > 0 && std::cmp_less_equal(count, most) ? static_cast<std::uint64_t>(count) : 0;
    };

    const std::uint64_t byCount = ifPossible(header.count);
    const std::uint64_t byOffsets =
        ifPossible(header.nextOffset() - (header.isLegacy() ? expected : header.baseOffset));
    const bool isZeroed = header.count == 0 && header.lastOffsetDelta == 0;
    if (isZeroed || (byCount == 0 && byOffsets == 0)) {
        return {.records = most, .isUpperBound = true};
    }
    return {.records = std::max(byCount, byOffsets),
            .isUpperBound = byCount > 0 && byOffsets > 0 && byCount != byOffsets};
}

Offset firstOffsetInBatch(Bytes log, const BatchHeader& header)
{
    Offset first = header.baseOffset;
    if (header.isLegacy()) {
        BatchDecoder().decode(log, header, [&first](const Record& record) {
            first = record.offset;
            return false;
        });
    }
    return first;
}

} // namespace core
