#pragma once
// Quantities that must not be mixed up each get a type of their own. Values come from hostile bytes, so the
// arithmetic wraps (two's complement) instead of being undefined.

#include <compare>
#include <cstdint>
#include <optional>

namespace core {

struct TextArg;

template <class Tag>
struct Id {
    std::int64_t value = 0;
    operator TextArg() const; // as an argument of a sentence (text.h)
    friend constexpr auto operator<=>(const Id&, const Id&) = default;
    friend constexpr Id operator+(Id left, std::int64_t right)
    {
        return {static_cast<std::int64_t>(static_cast<std::uint64_t>(left.value) + static_cast<std::uint64_t>(right))};
    }
    friend constexpr std::int64_t operator-(Id left, Id right)
    {
        return static_cast<std::int64_t>(static_cast<std::uint64_t>(left.value) -
                                         static_cast<std::uint64_t>(right.value));
    }
};

using Offset = Id<struct OffsetTag>;         // position of a record in its partition
using FilePos = Id<struct FilePosTag>;       // byte in one file
using TimestampMs = Id<struct TimestampTag>; // milliseconds since 1970 UTC; -1 none

template <>
Offset::operator TextArg() const;
template <>
FilePos::operator TextArg() const;
template <>
TimestampMs::operator TextArg() const;

template <class Tag>
constexpr std::optional<std::int64_t> valueOf(const std::optional<Id<Tag>>& id)
{
    return id ? std::optional(id->value) : std::nullopt;
}

} // namespace core
