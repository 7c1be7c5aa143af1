#include "core/report/text/readable.h"

#include <array>
#include <fmt/format.h>

namespace core {

std::string readableCount(std::uint64_t count)
{
    std::string digits = std::to_string(count);
    for (std::size_t end = digits.size(); end > 3; end -= 3) {
        digits.insert(end - 3, 1, ',');
    }
    return digits;
}

std::string readableSize(std::uint64_t bytes)
{
    constexpr std::uint64_t kExactBelow = 10'240;
    constexpr std::array kUnits{"KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    if (bytes < kExactBelow) {
        return readableCount(bytes) + (bytes == 1 ? " byte" : " bytes");
    }
    double value = static_cast<double>(bytes) / 1024;
    std::size_t unit = 0;
    while (value >= 1023.95) { // would be rounded to 1024.0
        value /= 1024;
        ++unit;
    }
    return fmt::format("{:.1f} {}", value, kUnits.at(unit));
}

std::string readable(const Text& text)
{
    const bool one = text.count == 1 && *text.sentence.one != '\0';
    return fillIn(one ? text.sentence.one : text.sentence.many, text, [](const TextArg& value) {
        if (value.nested != nullptr && !value.clause) {
            return readable(*value.nested);
        }
        const auto number = static_cast<std::uint64_t>(value.number);
        if (value.number >= 0 && value.kind == TextArg::Kind::Count) {
            return readableCount(number);
        }
        return value.number >= 0 && value.kind == TextArg::Kind::Size ? readableSize(number) : english(value);
    });
}

} // namespace core
