#include "core/storage/settings/setting_value.h"

#include <algorithm>
#include <charconv>

#include "core/base/pieces.h"
#include "core/format/java_text.h"

namespace core {

namespace {

/// String.trim(), which leaves a no-break space.
std::string_view trimmedAsJava(std::string_view text)
{
    const auto isBlank = [](char c) { return static_cast<unsigned char>(c) <= ' '; };
    while (!text.empty() && isBlank(text.front())) {
        text.remove_prefix(1);
    }
    while (!text.empty() && isBlank(text.back())) {
        text.remove_suffix(1);
    }
    return text;
}

bool equalsInAnyCase(std::string_view text, std::string_view word)
{
    const auto lower = [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; };
    return std::ranges::equal(text, word, {}, lower, lower);
}

/// `compression.type` and the like. Some versions ignore the case of these words, so it is not held against a value.
std::string_view choicesOf(std::string_view name)
{
    constexpr std::pair<std::string_view, std::string_view> kChoices[] = {
        {"compression.type", "producer, uncompressed, gzip, snappy, lz4, zstd"},
        {"log.cleanup.policy", "compact, delete"},
        {"log.message.timestamp.type", "CreateTime, LogAppendTime"},
        {"process.roles", "broker, controller"}};
    const auto* const found = std::ranges::find(kChoices, name, [](const auto& each) { return each.first; });
    return found == std::end(kChoices) ? std::string_view() : found->second;
}

/// `choices` is separated by commas. Each item of a list must be among them.
bool isAmongChoices(std::string_view value, SettingType type, std::string_view choices)
{
    const auto isChoice = [choices](std::string_view word) {
        return std::ranges::any_of(piecesOf(choices, ","), [word](std::string_view choice) {
            return equalsInAnyCase(word, withoutBlanks(choice));
        });
    };
    return type == SettingType::List ? std::ranges::all_of(piecesOf(value, ","), isChoice) : isChoice(value);
}

bool isIntegerSetting(SettingType type)
{
    return type == SettingType::Short || type == SettingType::Int || type == SettingType::Long;
}

std::int64_t largestValueOf(SettingType integerType)
{
    switch (integerType) {
    case SettingType::Short:
        return INT16_MAX;
    case SettingType::Int:
        return INT32_MAX;
    default:
        return INT64_MAX;
    }
}

template <class T>
std::optional<T> firstGiven(const Settings& settings, std::initializer_list<const char*> names,
                            std::optional<T> (*parse)(std::string_view))
{
    for (const char* const name : names) {
        const auto given = settings.given.find(name);
        if (const std::optional<T> value = given == settings.given.end() ? std::nullopt : parse(given->second)) {
            return value;
        }
    }
    return std::nullopt;
}

} // namespace

std::optional<bool> settingFlag(std::string_view text)
{
    text = trimmedAsJava(text);
    const bool on = equalsInAnyCase(text, "true");
    return on || equalsInAnyCase(text, "false") ? std::optional(on) : std::nullopt;
}

std::optional<std::int64_t> settingNumber(std::string_view text)
{
    return parseJavaInteger<std::int64_t>(trimmedAsJava(text));
}

std::optional<double> settingRatio(std::string_view text)
{
    text = trimmedAsJava(text);

    // Java accepts a plus sign and a type suffix, as in "+0.5d". std::from_chars does not.
    text.remove_prefix(text.starts_with('+') ? 1 : 0);
    text.remove_suffix(!text.empty() && text.find_last_of("dDfF") == text.size() - 1 ? 1 : 0);

    double value = 0;
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value);
    return fault == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

std::string canonicalSetting(std::string_view name, std::string_view text)
{
    text = trimmedAsJava(text);
    const SettingType type = typeOfSetting(name);
    if (const std::optional<bool> flag = type == SettingType::Boolean ? settingFlag(text) : std::nullopt) {
        return *flag ? "true" : "false";
    }
    if (const auto number = isIntegerSetting(type) ? settingNumber(text) : std::nullopt) {
        return std::to_string(*number);
    }
    if (type != SettingType::List) {
        return std::string(text);
    }

    std::string list;
    for (const std::string_view item : piecesOf(text, ",")) {
        list.append(list.empty() ? "" : ",").append(trimmedAsJava(item));
    }
    return list;
}

std::map<std::string, std::string> canonicalSettings(std::map<std::string, std::string> settings)
{
    for (auto& [name, value] : settings) {
        value = canonicalSetting(name, value);
    }
    return settings;
}

Text expectedInsteadOf(const std::string& name, std::string_view text)
{
    const SettingType type = typeOfSetting(name);
    const std::string value = canonicalSetting(name, text);
    if (type == SettingType::Boolean) {
        return settingFlag(value) ? Text() : sentence(TR("true or false"));
    }
    if (type == SettingType::Double) {
        return settingRatio(value) ? Text() : sentence(TR("a number such as 0.5"));
    }
    if (type == SettingType::String || type == SettingType::List) {
        const std::string_view choices = choicesOf(name);
        return choices.empty() || isAmongChoices(value, type, choices)
                   ? Text()
                   : sentence(TR("one of %1"), {arg::name(std::string(choices))});
    }

    const std::optional<std::int64_t> number = settingNumber(value);
    if (!number) {
        return sentence(TR("an integer"));
    }
    const std::int64_t most = largestValueOf(type);
    if (*number > most || *number < -most - 1) {
        return sentence(TR("a number up to %1"), {arg::number(most)});
    }

    // setSetting() knows the lower limits of the settings that Seglens uses.
    Settings scratch;
    return setSetting(scratch, name, value, SettingSource::BrokerFile) ? Text() : sentence(TR("a larger number"));
}

std::optional<std::int64_t> givenNumber(const Settings& settings, std::initializer_list<const char*> names)
{
    return firstGiven(settings, names, settingNumber);
}

std::optional<bool> givenFlag(const Settings& settings, std::initializer_list<const char*> names)
{
    return firstGiven(settings, names, settingFlag);
}

std::optional<double> givenRatio(const Settings& settings, std::initializer_list<const char*> names)
{
    return firstGiven(settings, names, settingRatio);
}

} // namespace core
