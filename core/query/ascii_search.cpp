// Compares the first, the middle and the last wanted byte with 16 positions at once, and the others only where these
// fit. Unlike memmem(), it prepares no table, which would not pay off for the few hundred bytes of a record.

#include "core/query/ascii_search.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <cstring>

namespace core {

namespace {

constexpr char kCaseBit = 0x20;
constexpr std::size_t kLongestCompared = 32; // bounds the time for each byte of a repetitive text

using ByteLanes = char __attribute__((vector_size(16)));

char withCaseBit(char c)
{
    return static_cast<char>(c | kCaseBit);
}

ByteLanes lanesWithCaseBit(const char* bytes)
{
    ByteLanes lanes = {};
    std::memcpy(&lanes, bytes, sizeof lanes);
    return lanes | kCaseBit;
}

/// Whether `wanted` starts at one of the first `positions` bytes of `text`.
bool startsWithin(const char* text, std::size_t positions, std::string_view wanted)
{
    for (std::size_t pos = 0; pos < positions; ++pos) {
        if (std::ranges::equal(std::string_view(text + pos, wanted.size()), wanted, {}, withCaseBit, withCaseBit)) {
            return true;
        }
    }
    return false;
}

} // namespace

bool mayContain(std::string_view text, std::string_view wanted)
{
    wanted = wanted.substr(0, kLongestCompared);
    if (wanted.empty() || wanted.size() > text.size()) {
        return wanted.empty();
    }
    const std::size_t positions = text.size() - wanted.size() + 1;
    if (positions < sizeof(ByteLanes)) {
        return startsWithin(text.data(), positions, wanted);
    }

    const std::size_t middle = wanted.size() / 2;
    const std::size_t last = wanted.size() - 1;
    const auto fitsAt = [wanted](const char* block, std::size_t index) {
        return lanesWithCaseBit(block + index) == withCaseBit(wanted[index]);
    };
    for (std::size_t pos = 0; pos < positions; pos += sizeof(ByteLanes)) {
        // The last block overlaps the one before it, so that nothing is read behind the text.
        const char* const block = text.data() + std::min(pos, positions - sizeof(ByteLanes));
        const auto fits = fitsAt(block, 0) & fitsAt(block, middle) & fitsAt(block, last);
        std::array<std::uint64_t, 2> halves = {};
        std::memcpy(halves.data(), &fits, sizeof halves);
        if ((halves[0] | halves[1]) != 0 && startsWithin(block, sizeof(ByteLanes), wanted)) {
            return true;
        }
    }
    return false;
}

} // namespace core
