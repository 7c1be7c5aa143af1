#pragma once
// Finds the single flipped bit that explains a wrong checksum.

#include <cstdint>
#include <optional>

#include "core/storage/segment/walk.h"

namespace core {

enum class CrcKind : std::uint8_t { Crc32, Crc32c };

struct BitFlip {
    std::uint64_t byte = 0;  // in the covered bytes
    int bit = 0;             // 0: least significant
    bool inChecksum = false; // the stored checksum has the flipped bit; `byte` counts in its 4 bytes then
    friend bool operator==(const BitFlip&, const BitFlip&) = default;
};

/// `covered`: number of bytes under the checksum. Takes one step a bit of them.
std::optional<BitFlip> findBitFlip(CrcKind kind, std::uint64_t covered, std::uint32_t stored, std::uint32_t computed);

inline constexpr std::uint64_t kLargestBitFlipSearch = std::uint64_t{4} << 20;

/// For a batch with a CRC mismatch; `byte` is a position in its file. Batches above 4 MiB are not searched. At that
/// size no two bits change a CRC in the same way, so a match is the only one.
std::optional<BitFlip> findBitFlip(const WalkedBatch& batch);

} // namespace core
