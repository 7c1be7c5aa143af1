// Compares the first, the middle and the last wanted byte with 16 positions at once, and the others only where these
// fit. Unlike memmem(), it prepares no table, which would not pay off for the few hundred bytes of a record.

#include "core/records/query/ascii_search.h"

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

std::array<std::uint64_t, 2> halvesOf(ByteLanes marks)
{
    return std::bit_cast<std::array<std::uint64_t, 2>>(marks);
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

    /// The first of the 16 bytes of `block` at which the text starts, or null. It reads as far behind them as the text
    /// is long.
    [[gnu::always_inline]] const char* startIn(const char* block) const
    {
        const std::array<std::uint64_t, 2> halves = halvesOf(marksIn(block));
        if ((halves[0] | halves[1]) == 0) {
            return nullptr;
        }
        const char* const start = startAtMarkedByte(block, halves[0]);
        return start != nullptr ? start : startAtMarkedByte(block + sizeof halves[0], halves[1]);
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

    /// Each byte of `marks` is all ones or zero, and stands for one position from `text` on.
    const char* startAtMarkedByte(const char* text, std::uint64_t marks) const
    {
        static_assert(std::endian::native == std::endian::little);
        for (marks &= kLowestBitOfEachByte; marks != 0; marks &= marks - 1) {
            if (const char* const start = text + std::countr_zero(marks) / 8; startsAt(start, wanted_)) {
                return start;
            }
        }
        return nullptr;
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
    return findLikely(text, wanted) != std::string_view::npos;
}

std::size_t findLikely(std::string_view text, std::string_view wanted)
{
    wanted = wanted.substr(0, kLongestCompared);
    if (wanted.empty() || wanted.size() > text.size()) {
        return wanted.empty() ? 0 : std::string_view::npos;
    }
    const std::size_t positions = text.size() - wanted.size() + 1;
    if (positions < sizeof(ByteLanes)) {
        for (std::size_t pos = 0; pos < positions; ++pos) {
            if (startsAt(text.data() + pos, wanted)) {
                return pos;
            }
        }
        return std::string_view::npos;
    }

    // The last block overlaps the one before it, so that nothing is read behind the text.
    const BlockSearch search(wanted);
    const std::size_t lastBlock = positions - sizeof(ByteLanes);
    const char* start = nullptr;
    for (std::size_t pos = 0; start == nullptr && pos < lastBlock;) {
        if (pos + kFourBlocks <= lastBlock && !search.mayStartIn(text.data() + pos)) {
            pos += kFourBlocks;
            continue;
        }
        const std::size_t end = std::min(pos + kFourBlocks, lastBlock);
        for (; start == nullptr && pos < end; pos += sizeof(ByteLanes)) {
            start = search.startIn(text.data() + pos);
        }
    }
    if (start == nullptr) {
        start = search.startIn(text.data() + lastBlock);
    }
    return start == nullptr ? std::string_view::npos : static_cast<std::size_t>(start - text.data());
}

std::size_t skipPrintableAscii(std::string_view text)
{
    // As signed numbers, control characters and the bytes from 0x80 on are all below the space.
    using SignedLanes = signed char __attribute__((vector_size(16)));
    std::size_t pos = 0;
    for (; pos + sizeof(SignedLanes) <= text.size(); pos += sizeof(SignedLanes)) {
        SignedLanes lanes = {};
        std::memcpy(&lanes, text.data() + pos, sizeof lanes);
        const std::array<std::uint64_t, 2> others = halvesOf(std::bit_cast<ByteLanes>(lanes < ' '));
        if ((others[0] | others[1]) != 0) {
            break;
        }
    }
    return pos;
}

} // namespace core
