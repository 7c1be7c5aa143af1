// Compares the first, the middle and the last wanted byte with 16 positions at once, and the others only where these
// fit. Unlike memmem(), it prepares no table, which would not pay off for the few hundred bytes of a record.

#include "core/query/ascii_search.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>

namespace core {

namespace {

constexpr char kCaseBit = 0x20;
constexpr std::size_t kLongestCompared = 32; // bounds the time for each byte of a repetitive text
constexpr std::uint64_t kLowestBitOfEachByte = 0x0101'0101'0101'0101;

using ByteLanes = char __attribute__((vector_size(16)));
constexpr std::size_t kFourBlocks = 4 * sizeof(ByteLanes);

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

bool startsAt(const char* text, std::string_view wanted)
{
    return std::ranges::equal(std::string_view(text, wanted.size()), wanted, {}, withCaseBit, withCaseBit);
}

/// Looks for one text at 16 positions at a time.
class BlockSearch {
public:
    explicit BlockSearch(std::string_view wanted)
        : wanted_(wanted)
        , middle_(wanted.size() / 2)
        , last_(wanted.size() - 1)
        , firstByte_(ByteLanes{} + withCaseBit(wanted.front()))
        , middleByte_(ByteLanes{} + withCaseBit(wanted[middle_]))
        , lastByte_(ByteLanes{} + withCaseBit(wanted.back()))
    {
    }

    /// Whether the text starts at one of the 16 bytes of `block`. It reads as far behind them as the text is long.
    [[gnu::always_inline]] bool startsIn(const char* block) const
    {
        const std::array<std::uint64_t, 2> halves = halvesOf(marksIn(block));
        return (halves[0] | halves[1]) != 0 &&
               (startsAtMarkedByte(block, halves[0]) || startsAtMarkedByte(block + sizeof halves[0], halves[1]));
    }

    /// False if the text starts at no position of four blocks. It takes one branch instead of four.
    [[gnu::always_inline]] bool mayStartIn(const char* blocks) const
    {
        constexpr std::size_t kBlock = sizeof(ByteLanes);
        const std::array<std::uint64_t, 2> halves = halvesOf(
            marksIn(blocks) | marksIn(blocks + kBlock) | marksIn(blocks + 2 * kBlock) | marksIn(blocks + 3 * kBlock));
        return (halves[0] | halves[1]) != 0;
    }

private:
    /// All ones for each position of `block` at which the first, the middle and the last byte fit.
    [[gnu::always_inline]] ByteLanes marksIn(const char* block) const
    {
        return std::bit_cast<ByteLanes>((lanesWithCaseBit(block) == firstByte_) &
                                        (lanesWithCaseBit(block + middle_) == middleByte_) &
                                        (lanesWithCaseBit(block + last_) == lastByte_));
    }

    static std::array<std::uint64_t, 2> halvesOf(ByteLanes marks)
    {
        return std::bit_cast<std::array<std::uint64_t, 2>>(marks);
    }

    /// Each byte of `marks` is all ones or zero, and stands for one position from `text` on.
    bool startsAtMarkedByte(const char* text, std::uint64_t marks) const
    {
        static_assert(std::endian::native == std::endian::little);
        for (marks &= kLowestBitOfEachByte; marks != 0; marks &= marks - 1) {
            if (startsAt(text + std::countr_zero(marks) / 8, wanted_)) {
                return true;
            }
        }
        return false;
    }

    std::string_view wanted_;
    std::size_t middle_;
    std::size_t last_;
    // Each has that byte of the text in all lanes.
    ByteLanes firstByte_;
    ByteLanes middleByte_;
    ByteLanes lastByte_;
};

} // namespace

bool mayContain(std::string_view text, std::string_view wanted)
{
    wanted = wanted.substr(0, kLongestCompared);
    if (wanted.empty() || wanted.size() > text.size()) {
        return wanted.empty();
    }
    const std::size_t positions = text.size() - wanted.size() + 1;
    if (positions < sizeof(ByteLanes)) {
        for (std::size_t pos = 0; pos < positions; ++pos) {
            if (startsAt(text.data() + pos, wanted)) {
                return true;
            }
        }
        return false;
    }

    // The last block overlaps the one before it, so that nothing is read behind the text.
    const BlockSearch search(wanted);
    const std::size_t lastBlock = positions - sizeof(ByteLanes);
    std::size_t pos = 0;
    while (pos + kFourBlocks <= lastBlock && !search.mayStartIn(text.data() + pos)) {
        pos += kFourBlocks;
    }
    for (; pos < lastBlock; pos += sizeof(ByteLanes)) {
        if (search.startsIn(text.data() + pos)) {
            return true;
        }
    }
    return search.startsIn(text.data() + lastBlock);
}

} // namespace core
