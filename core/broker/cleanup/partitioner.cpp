#include "core/broker/cleanup/partitioner.h"

#include <algorithm>

#include "core/base/escape.h"

namespace core {

std::uint32_t javaKeyHash(Bytes key)
{
    // The constants and shifts are those of Kafka's Utils.murmur2, which takes the key in little-endian words.
    constexpr std::uint32_t kSeed = 0x9747b28c;
    constexpr std::uint32_t kMultiplier = 0x5bd1e995;
    std::uint32_t hash = kSeed ^ static_cast<std::uint32_t>(key.size());
    while (!key.empty()) {
        const std::size_t length = std::min<std::size_t>(key.size(), 4);
        std::uint32_t word = 0;
        for (std::size_t i = 0; i < length; ++i) {
            word |= std::to_integer<std::uint32_t>(key[i]) << (8 * i);
        }
        if (length == 4) {
            word *= kMultiplier;
            hash = (hash * kMultiplier) ^ ((word ^ (word >> 24)) * kMultiplier);
        } else {
            hash = (hash ^ word) * kMultiplier;
        }
        key = key.subspan(length);
    }

    hash = (hash ^ (hash >> 13)) * kMultiplier;
    return (hash ^ (hash >> 15)) & 0x7fffffffU;
}

std::uint32_t coordinatorHash(std::string_view id)
{
    // String.hashCode() runs over UTF-16, so decode the UTF-8 first. An invalid byte becomes U+FFFD, as in Java.
    std::uint32_t hash = 0;
    while (!id.empty()) {
        const std::size_t length = utf8SequenceLength(id);
        std::uint32_t point = static_cast<unsigned char>(id[0]);
        point = length == 0 ? 0xfffdU : point & (0xffU >> length);
        for (std::size_t i = 1; i < length; ++i) {
            point = (point << 6) | (static_cast<unsigned char>(id[i]) & 0x3fU);
        }
        if (point > 0xffff) { // Java hashes both halves of a surrogate pair
            hash = hash * 31 + 0xd7c0 + (point >> 10);
            point = 0xdc00 + (point & 0x3ffU);
        }
        hash = hash * 31 + point;
        id.remove_prefix(std::max<std::size_t>(length, 1));
    }

    // Utils.abs() negates a negative hash, and turns the lowest int into 0.
    return (hash > 0x7fffffffU ? 0U - hash : hash) & 0x7fffffffU;
}

} // namespace core
