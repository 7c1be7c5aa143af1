#pragma once
// Code points, for the places that turn UTF-16 or its escapes into UTF-8.

#include <cstdint>
#include <string>

namespace core {

constexpr bool isHighSurrogate(std::uint32_t unit)
{
    return unit >= 0xd800 && unit <= 0xdbff;
}

constexpr bool isLowSurrogate(std::uint32_t unit)
{
    return unit >= 0xdc00 && unit <= 0xdfff;
}

constexpr std::uint32_t codePointOfPair(std::uint32_t high, std::uint32_t low)
{
    return 0x10000 + ((high & 0x3ffU) << 10U) + (low & 0x3ffU);
}

/// What is no character, such as half of a surrogate pair, becomes U+FFFD.
void appendUtf8(std::string& out, std::uint32_t codePoint);

} // namespace core
