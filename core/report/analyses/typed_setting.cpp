// Kafka takes plain milliseconds and bytes. People type "3 days", "1 d 12 h" or "500 MiB", and paste what the window
// shows, so those are converted first.

#include <algorithm>
#include <array>
#include <cmath>
#include <fmt/format.h>
#include <span>

#include "core/base/typed_value.h"
#include "core/report/analyses/topic_settings.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

struct TypedUnit {
    std::string_view name; // any beginning of it counts, and the first unit that fits wins
    double factor;
};

constexpr double kTypedDayMs = 86'400'000;
constexpr auto kTypedTimeUnits = std::to_array<TypedUnit>({{"minutes", 60'000},
                                                           {"mins", 60'000},
                                                           {"ms", 1},
                                                           {"milliseconds", 1},
                                                           {"seconds", 1000},
                                                           {"secs", 1000},
                                                           {"hours", 3'600'000},
                                                           {"hrs", 3'600'000},
                                                           {"days", kTypedDayMs},
                                                           {"weeks", 7 * kTypedDayMs},
                                                           {"years", 365 * kTypedDayMs},
                                                           {"毫秒", 1},
                                                           {"秒", 1000},
                                                           {"分钟", 60'000},
                                                           {"小时", 3'600'000},
                                                           {"天", kTypedDayMs},
                                                           {"周", 7 * kTypedDayMs}});
constexpr auto kTypedSizeUnits = std::to_array<TypedUnit>({{"bytes", 1},
                                                           {"kib", 0x1p10},
                                                           {"mib", 0x1p20},
                                                           {"gib", 0x1p30},
                                                           {"tib", 0x1p40},
                                                           {"kb", 1e3},
                                                           {"mb", 1e6},
                                                           {"gb", 1e9},
                                                           {"tb", 1e12}});

/// Removes the first `count` characters, and returns them trimmed.
std::string_view takeTyped(std::string_view& text, std::size_t count)
{
    const std::string_view taken = text.substr(0, count);
    text.remove_prefix(taken.size());
    return trimTyped(taken);
}

/// A comma is taken only between thousands, because "1,5" could mean one and a half.
std::optional<double> typedAmount(std::string_view number)
{
    return settingRatio(number.find(',') == std::string_view::npos ? std::string(number) : plainDecimal(number));
}

/// The sum of one or more numbers, each with its unit.
std::optional<std::int64_t> sumOfTypedUnits(std::string_view text, std::span<const TypedUnit> units)
{
    constexpr double kLargest = 9e18;
    double sum = 0;
    while (!text.empty()) {
        const std::optional<double> amount = typedAmount(takeTyped(text, text.find_first_not_of("0123456789.,")));
        const std::string_view word = takeTyped(text, text.find_first_of("0123456789"));
        const auto unit =
            std::ranges::find_if(units, [word](const TypedUnit& each) { return each.name.starts_with(word); });
        if (!amount || word.empty() || unit == units.end()) {
            return std::nullopt;
        }
        sum += *amount * unit->factor;
    }
    return sum < kLargest ? std::optional<std::int64_t>(std::llround(sum)) : std::nullopt;
}

std::string withoutTypedUnits(const std::string& name, std::string_view typed)
{
    std::string text(trimTyped(typed));
    std::ranges::transform(text, text.begin(),
                           [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });

    std::optional<std::int64_t> number;
    if (text == "unlimited" || text == "no limit") {
        number = name == "max.compaction.lag.ms" ? INT64_MAX : -1;
    } else if (name.ends_with(".ms")) {
        number = sumOfTypedUnits(text, kTypedTimeUnits);
    } else if (name.ends_with(".bytes")) {
        number = sumOfTypedUnits(text, kTypedSizeUnits);
    } else if (name.ends_with(".ratio") && text.ends_with('%')) {
        const std::optional<double> percent =
            settingRatio(trimTyped(std::string_view(text).substr(0, text.size() - 1)));
        return percent ? fmt::format("{}", *percent / 100) : text;
    }
    return number ? std::to_string(*number) : text;
}

/// setSetting() keeps the values of some settings without looking at them, so what the user types is checked here.
bool isPlausibleSetting(const std::string& name, const std::string& value)
{
    if (name.ends_with(".ratio")) {
        const double ratio = settingRatio(value).value_or(-1);
        return ratio >= 0 && ratio <= 1;
    }
    const bool canBeUnlimited = name.starts_with("retention.") || name.starts_with("local.");
    // A value that is no number gives an empty optional, which compares as less than any number.
    return name == "cleanup.policy" || parseTypedNumber(value) >= (canBeUnlimited ? kSameAsTotalRetention : 0);
}

} // namespace

std::optional<std::string> typedSettingValue(const std::string& name, std::string_view typed)
{
    Settings parsed;
    const bool isValid = !trimTyped(typed).empty() &&
                         setTypedSetting(parsed, name + '=' + withoutTypedUnits(name, typed)) &&
                         isPlausibleSetting(name, parsed.given[name]);
    return isValid ? std::optional(parsed.given[name]) : std::nullopt;
}

} // namespace core
