#include "core/remedy/scrub/pseudonyms.h"

#include <algorithm>
#include <bit>
#include <random>

namespace core {
namespace {

/// Writes the number right-aligned, with the bytes from '0' upwards as its digits.
void writeDigits(std::uint64_t number, unsigned radix, MutableBytes out)
{
    std::ranges::fill(out, std::byte{'0'});
    for (std::size_t i = out.size(); i-- > 0 && number > 0; number /= radix) {
        out[i] = static_cast<std::byte>('0' + number % radix);
    }
}

/// The most readable radix in which all serial numbers fit into this many bytes.
unsigned radixOfSerialNumber(std::size_t length)
{
    // kMaxNumbered serial numbers fit into six decimal digits, four of radix 64, or three bytes.
    if (length >= 6) {
        return 10;
    }
    return length >= 4 ? 64 : 256;
}

} // namespace

std::uint64_t sipHash(const std::array<std::uint64_t, 2>& key, Bytes bytes)
{
    // The constants and rotations are those of the SipHash specification.
    std::uint64_t v0 = key[0] ^ 0x736f6d6570736575;
    std::uint64_t v1 = key[1] ^ 0x646f72616e646f6d;
    std::uint64_t v2 = key[0] ^ 0x6c7967656e657261;
    std::uint64_t v3 = key[1] ^ 0x7465646279746573;
    const auto rounds = [&](int count) {
        for (int i = 0; i < count; ++i) {
            v0 += v1;
            v2 += v3;
            v1 = std::rotl(v1, 13) ^ v0;
            v3 = std::rotl(v3, 16) ^ v2;
            v0 = std::rotl(v0, 32) + v3;
            v2 += v1;
            v1 = std::rotl(v1, 17) ^ v2;
            v3 = std::rotl(v3, 21) ^ v0;
            v2 = std::rotl(v2, 32);
        }
    };

    // The message is taken in little-endian words. The last one is partial or empty, and has the length on top.
    for (std::size_t pos = 0; pos <= bytes.size(); pos += 8) {
        const std::size_t length = std::min<std::size_t>(8, bytes.size() - pos);
        std::uint64_t word = length < 8 ? std::uint64_t{bytes.size()} << 56 : 0;
        for (std::size_t i = 0; i < length; ++i) {
            word |= static_cast<std::uint64_t>(bytes[pos + i]) << (8 * i);
        }
        v3 ^= word;
        rounds(2);
        v0 ^= word;
    }

    v2 ^= 0xff;
    rounds(4);
    return v0 ^ v1 ^ v2 ^ v3;
}

Pseudonyms::Pseudonyms(std::size_t maxNumbered)
    : maxNumbered_(maxNumbered)
{
    std::random_device random;
    for (std::uint64_t& half : secret_) {
        half = std::uniform_int_distribution<std::uint64_t>()(random);
    }
}

bool Pseudonyms::write(Bytes original, MutableBytes out)
{
    const std::uint64_t hash = sipHash(secret_, original);
    auto known = numbers_.find(hash);
    if (known == numbers_.end()) {
        // Keys of one or two bytes are so few that they can always be numbered. A hash fits into 11 digits of radix 64.
        if (numbers_.size() >= maxNumbered_ && out.size() > 2) {
            writeDigits(hash, out.size() >= 11 ? 64 : 256, out);
            return out.size() >= sizeof hash;
        }
        known = numbers_.emplace(hash, nextByLength_[out.size()]++).first;
    }

    writeDigits(known->second, radixOfSerialNumber(out.size()), out);
    return true;
}

} // namespace core
