#pragma once
// The labels and numbers of one line, gathered on the stack: appending each piece to a string costs more than
// formatting it. A number is written in groups of four digits, each of which is copied from a table.

#include <array>
#include <cassert>
#include <cstdint>
#include <cstring>
#include <string_view>

namespace core {

/// Only for text of a fixed maximum length, never for bytes from a file.
class FieldLine {
public:
    using Buffer = std::array<char, 768>;

    explicit FieldLine(Buffer& buffer)
        : begin_(buffer.data())
        , end_(begin_)
    {
    }

    std::string_view view() const { return {begin_, end_}; }

    [[gnu::always_inline]] void text(std::string_view piece)
    {
        assert(view().size() + piece.size() + kNumberRoom <= sizeof(Buffer));
        std::memcpy(end_, piece.data(), piece.size());
        end_ += piece.size();
    }

    [[gnu::always_inline]] void flag(std::string_view label, bool value)
    {
        text(label);
        value ? text("true") : text("false");
    }

    [[gnu::always_inline]] void number(std::string_view label, std::int64_t value)
    {
        text(label);
        auto magnitude = static_cast<std::uint64_t>(value);
        if (value < 0) {
            *end_++ = '-';
            magnitude = 0 - magnitude;
        }
        end_ = write<kGroupsInInt64>(end_, magnitude);
    }

private:
    static constexpr std::size_t kNumberRoom = 24; // kept free after each text, for the number that may follow
    static constexpr int kGroupsInInt64 = 5;
    static constexpr std::uint64_t kGroup = 10'000;
    /// "0000" to "9999"
    static constexpr auto kDigits = [] {
        std::array<char, 4 * kGroup> digits = {};
        for (std::size_t n = 0; n < kGroup; ++n) {
            for (std::size_t place = 4, rest = n; place > 0; rest /= 10) {
                digits[4 * n + --place] = static_cast<char>('0' + rest % 10);
            }
        }
        return digits;
    }();

    [[gnu::always_inline]] static std::size_t leadingZeros(std::uint64_t group)
    {
        if (group < 10) {
            return 3;
        }
        if (group < 100) {
            return 2;
        }
        return group < 1000 ? 1 : 0;
    }

    /// Writes the first group of a number, without its leading zeros. It always copies four bytes, since a copy of a
    /// fixed size is no call. The surplus lies beyond the position that is returned.
    [[gnu::always_inline]] static char* writeLeading(char* at, std::uint64_t group)
    {
        const std::size_t zeros = leadingZeros(group);
        std::memcpy(at, &kDigits[4 * group + zeros], 4);
        return at + 4 - zeros;
    }

    [[gnu::always_inline]] static char* writeGroup(char* at, std::uint64_t group)
    {
        std::memcpy(at, &kDigits[4 * group], 4);
        return at + 4;
    }

    /// Up to `kGroups` groups of four digits.
    template <int kGroups>
    [[gnu::always_inline]] static char* write(char* at, std::uint64_t value)
    {
        if constexpr (kGroups > 1) {
            if (value >= kGroup) {
                return writeGroup(write<kGroups - 1>(at, value / kGroup), value % kGroup);
            }
        }
        return writeLeading(at, value);
    }

    char* begin_;
    char* end_;
};

} // namespace core
