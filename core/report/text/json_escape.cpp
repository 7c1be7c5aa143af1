// escapeCharacter() handles any one character, and is all that runs on a processor without SSE 4.2.
//
// With SSE 4.2, escapeInBlocks() takes printable ASCII 16 bytes at a time, where only quotes and backslashes need an
// escape. For each half of a block, a mask of those bytes selects a shuffle from a table, and the shuffle spreads the 8
// bytes out with a backslash before each of them. Control characters and bytes beyond ASCII end a block, and go through
// escapeCharacter().

#include "core/report/text/json_escape.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <cstring>
#if defined(__x86_64__)
#include <nmmintrin.h>
#endif

#include "core/base/escape.h"

namespace core {

namespace {

/// The letter after the backslash, for a line feed, a carriage return or a tab.
[[gnu::always_inline]] inline char escapeLetterOf(char c)
{
    if (c == '\n') {
        return 'n';
    }
    return c == '\r' ? 'r' : 't';
}

/// Escapes one character and advances both pointers. Returns false at a byte that is not UTF-8.
[[gnu::always_inline]] inline bool escapeCharacter(char*& to, const char*& from, const char* end)
{
    const char c = *from;
    const auto byte = static_cast<std::uint8_t>(c);
    if (byte >= 0x80) {
        const std::size_t length = utf8SequenceLength({from, end});
        for (std::size_t i = 0; i < length; ++i) {
            *to++ = *from++;
        }
        return length > 0;
    }

    ++from;
    if (byte >= 0x20) {
        // The backslash is always written, and overwritten unless it is needed. That saves a branch.
        *to = '\\';
        to += c == '"' || c == '\\' ? 1 : 0;
        *to++ = c;
    } else if (c == '\n' || c == '\r' || c == '\t') {
        *to++ = '\\';
        *to++ = escapeLetterOf(c);
    } else {
        to = std::copy_n("\\u00", 4, to);
        *to++ = byte < 0x10 ? '0' : '1';
        *to++ = "0123456789abcdef"[byte & 15];
    }
    return true;
}

#if defined(__x86_64__)

/// For each set of 8 bytes that need a backslash: where the output bytes come from. Byte 8 is a backslash.
alignas(16) constexpr auto kEscapeShuffles = [] {
    std::array<std::array<std::uint8_t, 16>, 256> shuffles = {};
    for (unsigned mask = 0; mask < 256; ++mask) {
        std::size_t length = 0;
        for (std::uint8_t i = 0; i < 8; ++i) {
            if ((mask >> i & 1U) != 0) {
                shuffles[mask][length++] = 8;
            }
            shuffles[mask][length++] = i;
        }
    }
    return shuffles;
}();

__m128i load16(const void* from)
{
    return _mm_loadu_si128(static_cast<const __m128i*>(from));
}

/// Escapes the first `count` bytes of `block`, which are printable ASCII.
[[gnu::target("sse4.2,popcnt"), gnu::always_inline]] inline char* escapeBlock(char* to, __m128i block, unsigned count)
{
    const __m128i backslashes = _mm_set1_epi8('\\');
    const __m128i found = _mm_or_si128(_mm_cmpeq_epi8(block, backslashes), _mm_cmpeq_epi8(block, _mm_set1_epi8('"')));
    const unsigned mask = static_cast<unsigned>(_mm_movemask_epi8(found)) & ((1U << count) - 1);
    const unsigned low = mask & 0xffU;
    const unsigned high = mask >> 8U;
    _mm_storeu_si128(reinterpret_cast<__m128i*>(to),
                     _mm_shuffle_epi8(_mm_unpacklo_epi64(block, backslashes), load16(&kEscapeShuffles[low])));
    to += __builtin_popcount(low);
    _mm_storeu_si128(reinterpret_cast<__m128i*>(to + 8),
                     _mm_shuffle_epi8(_mm_unpackhi_epi64(block, backslashes), load16(&kEscapeShuffles[high])));
    return to + __builtin_popcount(high) + count;
}

/// A bit for each control character and each byte beyond ASCII, which is negative.
unsigned unprintable(__m128i block)
{
    return static_cast<unsigned>(_mm_movemask_epi8(_mm_cmplt_epi8(block, _mm_set1_epi8(0x20))));
}

/// A text of 8 to 15 bytes, at the end of the block.
__m128i loadShort(std::string_view text)
{
    std::uint64_t first = 0;
    std::int64_t last = 0;
    std::memcpy(&first, text.data(), sizeof first);
    std::memcpy(&last, text.data() + text.size() - sizeof last, sizeof last);
    // The first word is shifted up by the 16 - size bytes that the text lacks. That takes two shifts, because a single
    // one by 64 bits is undefined.
    return _mm_set_epi64x(last, static_cast<std::int64_t>(first << 8 * (15 - text.size()) << 8));
}

/// `text` has at least 8 bytes.
[[gnu::target("sse4.2,popcnt")]] char* escapeInBlocks(char* to, std::string_view& text)
{
    const char* from = text.data();
    const char* const end = from + text.size();
    bool valid = true;
    while (from != end && valid) {
        // Loads come first: in many virtual machines, each waits until the addresses of all earlier stores are known.
        for (; end - from >= 64; from += 64) {
            const __m128i a = load16(from);
            const __m128i b = load16(from + 16);
            const __m128i c = load16(from + 32);
            const __m128i d = load16(from + 48);
            if (unprintable(_mm_min_epi8(_mm_min_epi8(a, b), _mm_min_epi8(c, d))) != 0) {
                break;
            }
            to = escapeBlock(escapeBlock(escapeBlock(escapeBlock(to, a, 16), b, 16), c, 16), d, 16);
        }

        for (; end - from >= 16 && unprintable(load16(from)) == 0; from += 16) {
            to = escapeBlock(to, load16(from), 16);
        }

        // The rest, up to the next unprintable byte. Nothing outside the text may be read, so this load overlaps the
        // block before it, and a shuffle moves the `left` new bytes to the front.
        const auto left = static_cast<unsigned>(std::min<std::ptrdiff_t>(end - from, 16));
        const __m128i order = _mm_add_epi8(_mm_setr_epi8(0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15),
                                           _mm_set1_epi8(static_cast<char>(16 - left)));
        const __m128i block = _mm_shuffle_epi8(text.size() >= 16 ? load16(from + left - 16) : loadShort(text), order);
        // The bit at `left` ends the count at the end of the text.
        const auto count = static_cast<unsigned>(std::countr_zero(unprintable(block) | 1U << left));
        to = escapeBlock(to, block, count);
        from += count;

        while (from != end && valid && static_cast<signed char>(*from) < 0x20) {
            valid = escapeCharacter(to, from, end);
        }
    }
    text = {from, end};
    return to;
}

#endif

} // namespace

char* escapeJson(char* to, std::string_view& text)
{
#if defined(__x86_64__)
    if (text.size() >= 8 && __builtin_cpu_supports("sse4.2") && __builtin_cpu_supports("popcnt")) {
        return escapeInBlocks(to, text);
    }
#endif
    const char* from = text.data();
    const char* const end = from + text.size();
    while (from != end && escapeCharacter(to, from, end)) {
    }
    text = {from, end};
    return to;
}

} // namespace core
