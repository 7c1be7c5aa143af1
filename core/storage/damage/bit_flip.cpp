#include "core/storage/damage/bit_flip.h"

#include <bit>

#include "core/format/batch_layout.h"

namespace core {

std::optional<BitFlip> findBitFlip(CrcKind kind, std::uint64_t covered, std::uint32_t stored, std::uint32_t computed)
{
    const std::uint32_t difference = stored ^ computed;
    if (std::popcount(difference) == 1) {
        const int place = std::countr_zero(difference);
        return BitFlip{static_cast<std::uint64_t>(3 - place / 8), place % 8, true};
    }
    // A checksum is linear: the difference that one bit makes depends only on how far it stands from the end. Bit 7 of
    // the last byte makes the polynomial itself; every bit further away is one step of the register more.
    const std::uint32_t polynomial = kind == CrcKind::Crc32c ? 0x82f63b78U : 0xedb88320U;
    std::uint32_t value = polynomial;
    for (std::uint64_t byte = covered; byte-- > 0;) {
        for (int bit = 7; bit >= 0; --bit) {
            if (value == difference) {
                return BitFlip{byte, bit, false};
            }
            value = (value >> 1) ^ ((value & 1U) != 0 ? polynomial : 0U);
        }
    }
    return std::nullopt;
}

std::optional<BitFlip> findBitFlip(const WalkedBatch& batch)
{
    const BatchHeader& header = batch.header;
    const std::uint64_t crcAt = header.isLegacy() ? at(kMessageV1, "crc") : at(kBatchV2, "crc");
    const std::uint64_t from = crcAt + sizeof(header.crc);
    if (header.size > kLargestBitFlipSearch || header.size < from) {
        return std::nullopt;
    }
    auto flip = findBitFlip(header.isLegacy() ? CrcKind::Crc32 : CrcKind::Crc32c, header.size - from, header.crc,
                            batch.computedCrc);
    if (flip) {
        flip->byte += static_cast<std::uint64_t>(header.pos.value) + (flip->inChecksum ? crcAt : from);
    }
    return flip;
}

} // namespace core
