#pragma once
// A hash that is quick and spreads well; nobody's enemy chose it, so it proves nothing against one who forges bytes.

#include <bit>
#include <cstdint>
#include <cstring>

#include "core/base/byte_cursor.h"

namespace core {

/// Spreads every bit over the whole word: the finalizer of splitmix64.
inline std::uint64_t mixed(std::uint64_t value)
{
    value = (value ^ (value >> 30)) * 0xbf58476d1ce4e5b9ULL;
    value = (value ^ (value >> 27)) * 0x94d049bb133111ebULL;
    return value ^ (value >> 31);
}

/// 64 bits that depend on every byte. Inline, since statistics hash every key.
inline std::uint64_t hashOf(Bytes bytes)
{
    constexpr std::uint64_t kFactor = 0x9e3779b97f4a7c15ULL;
    const bool hasWord = bytes.size() >= sizeof(std::uint64_t);
    std::uint64_t hash = bytes.size() * kFactor;
    while (bytes.size() >= sizeof(std::uint64_t)) {
        std::uint64_t word = 0;
        std::memcpy(&word, bytes.data(), sizeof(word));
        hash = mixed(hash ^ word) * kFactor;
        bytes = bytes.subspan(sizeof(word));
    }
    std::uint64_t rest = 0;
    if (hasWord && !bytes.empty() && std::endian::native == std::endian::little) { // one load instead of a loop
        std::memcpy(&rest, bytes.data() + bytes.size() - sizeof(rest), sizeof(rest));
        rest >>= 8 * (sizeof(rest) - bytes.size());
    } else {
        for (std::size_t i = 0; i < bytes.size(); ++i) {
            rest |= std::to_integer<std::uint64_t>(bytes[i]) << (8 * i);
        }
    }
    return mixed(hash ^ mixed(rest + kFactor));
}

/// A hash of both, in this order.
inline std::uint64_t hashOf(std::uint64_t first, std::uint64_t second)
{
    return mixed(first * 0x9e3779b97f4a7c15ULL + mixed(second));
}

} // namespace core
