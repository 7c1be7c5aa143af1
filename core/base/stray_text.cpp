#include "core/base/stray_text.h"

#include <algorithm>
#include <array>
#include <bit>
#include <fmt/format.h>
#include <span>
#include <utility>

#include "core/base/checksum.h"
#include "core/base/escape.h"

namespace core {

namespace {

std::int64_t printableBytesOf(std::int64_t number)
{
    const auto bytes = std::bit_cast<std::array<unsigned char, sizeof number>>(number);
    return std::ranges::count_if(bytes, [](unsigned char each) { return each >= ' ' && each <= '~'; });
}

} // namespace

bool spellsText(std::int64_t number)
{
    constexpr int kFewestCharacters = 6; // a time in milliseconds has up to five by chance
    return printableBytesOf(number) >= kFewestCharacters;
}

bool spellsText(const TextArg& value)
{
    constexpr std::int64_t kNanosecondsIn2043 = std::int64_t{1} << 61;
    const bool mayBeTime =
        value.kind != TextArg::Kind::LogOffset && value.number >= 0 && value.number < kNanosecondsIn2043;
    return !mayBeTime && spellsText(value.number);
}

bool spellsFourCharacters(std::int64_t field)
{
    return std::in_range<std::int32_t>(field) && printableBytesOf(field) == 4;
}

std::string shownIdentifier(std::string_view id)
{
    constexpr std::size_t kLengthOfUuid = 36;
    constexpr int kDigitsOfShortestCardNumber = 13;
    const auto areDigits = [](char each, char /*any*/) { return each >= '0' && each <= '9'; };
    const bool hasLongNumber =
        std::search_n(id.begin(), id.end(), kDigitsOfShortestCardNumber, '0', areDigits) != id.end();
    const bool hasSeparator = id.find_first_of(",:;|@") != std::string_view::npos;

    // Blanks or quotes around an ID are a common mistake in the settings, which the user must be able to see.
    constexpr std::string_view kAroundWords = " \t\"";
    const std::size_t endOfFirstWord = id.find_first_of(kAroundWords, id.find_first_not_of(kAroundWords));
    const bool hasSecondWord = id.find_first_not_of(kAroundWords, endOfFirstWord) != std::string_view::npos;

    if (id.size() > kLengthOfUuid || hasLongNumber || hasSeparator || hasSecondWord) {
        return fmt::format("***{:08x}", crc32c(std::as_bytes(std::span(id))));
    }
    return escapeName(id);
}

} // namespace core
