// Three lenient parsers for what a user enters on the command line or in the window: numbers, times and Kafka versions.
// They share TypedReader, which consumes the text from the front and remembers a mismatch instead of returning it. So a
// parser reads straight through its grammar, and asks succeeded() once at the end.

#include "core/base/typed_value.h"

#include <algorithm>
#include <charconv>
#include <chrono>

namespace core {

namespace {

constexpr std::string_view kDecimalDigits = "0123456789";

template <class T>
std::optional<T> numberInBase(std::string_view text, int base)
{
    T value = 0;
    const auto [end, fault] = std::from_chars(text.data(), text.data() + text.size(), value, base);
    return fault == std::errc{} && end == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

/// Consumes a text from the front. A failure is remembered until the end.
class TypedReader {
public:
    explicit TypedReader(std::string_view text)
        : rest_(text)
    {
    }

    std::string_view rest() const { return rest_; }
    bool succeeded() const { return ok_ && rest_.empty(); }
    void require(bool condition) { ok_ = ok_ && condition; }
    std::size_t digitsAhead() const { return std::min(rest_.find_first_not_of(kDecimalDigits), rest_.size()); }

    /// Takes the first of `words` with which the text goes on. Returns whether there was one.
    bool take(std::initializer_list<std::string_view> words)
    {
        const auto* const word =
            std::ranges::find_if(words, [this](std::string_view each) { return rest_.starts_with(each); });
        if (word != words.end()) {
            rest_.remove_prefix(word->size());
        }
        return word != words.end();
    }

    void skip(std::string_view characters)
    {
        rest_.remove_prefix(std::min(rest_.find_first_not_of(characters), rest_.size()));
    }

    /// Takes up to `most` digits, and fails if there are fewer than `least`.
    std::string digits(std::size_t least, std::size_t most)
    {
        std::string part(rest_.substr(0, std::min(digitsAhead(), most)));
        require(part.size() >= least);
        rest_.remove_prefix(part.size());
        return part;
    }

    /// The same as a number, which also fails above `largest`.
    int number(std::size_t least, std::size_t most, int largest)
    {
        const int value = numberInBase<int>(digits(least, most), 10).value_or(0);
        require(value <= largest);
        return value;
    }

private:
    std::string_view rest_;
    bool ok_ = true;
};

/// Reads 2025-03-24, 03/24/2025 or 24.03.2025. Nothing if day and month could be either way round.
std::optional<std::chrono::sys_days> readTypedDate(TypedReader& reader)
{
    const bool yearFirst = reader.digitsAhead() == 4;
    int year = 0;
    if (yearFirst) {
        year = reader.number(4, 4, 9999);
        reader.require(reader.take({"-", "/", "."}));
    }
    auto month = static_cast<unsigned>(reader.number(1, 2, 31)); // it may turn out to be the day
    reader.require(reader.take({"-", "/", "."}));
    auto day = static_cast<unsigned>(reader.number(1, 2, 31));
    if (!yearFirst) {
        reader.require(reader.take({"-", "/", "."}));
        year = reader.number(4, 4, 9999);
        if (month > 12) {
            std::swap(month, day);
        }
    }

    const std::chrono::year_month_day date{std::chrono::year(year), std::chrono::month(month), std::chrono::day(day)};
    reader.require(date.ok());
    // With the year last, 03/04 is March in some countries and April in others. A day above 12 settles it.
    const bool isAmbiguous = !yearFirst && day <= 12 && day != month;
    if (!date.ok() || isAmbiguous) {
        return std::nullopt;
    }
    return std::chrono::sys_days(date);
}

/// Reads HH, H:MM, H:MM:SS or that with a fraction, which server.log writes after a comma. AM or PM may follow minutes.
std::chrono::milliseconds readTypedClock(TypedReader& reader)
{
    const bool twoDigits = reader.digitsAhead() == 2;
    const int hour = reader.number(1, 2, 23);
    std::chrono::milliseconds time = std::chrono::hours(hour);
    if (!reader.take({":"})) {
        reader.require(twoDigits);
        return time;
    }
    time += std::chrono::minutes(reader.number(2, 2, 59));
    if (reader.take({":"})) {
        time += std::chrono::seconds(reader.number(2, 2, 59));
        if (reader.take({".", ","})) {
            std::string fraction = reader.digits(1, 9);
            fraction.resize(3, '0');
            time += std::chrono::milliseconds(numberInBase<int>(fraction, 10).value_or(0));
        }
    }

    const bool isAfternoon = reader.take({" pm", " PM", "pm", "PM"});
    if (isAfternoon || reader.take({" am", " AM", "am", "AM"})) {
        reader.require(hour >= 1 && hour <= 12);
        time += std::chrono::hours(hour % 12 + (isAfternoon ? 12 : 0) - hour);
    }
    return time;
}

/// Reads Z, UTC, +08, -05:30 or GMT+8, and returns the offset from UTC. Abbreviations such as CST are left unread,
/// because they name several zones.
std::optional<std::chrono::minutes> readTypedZone(TypedReader& reader)
{
    reader.skip(" ");
    const bool utc = reader.take({"Z", "z", "UTC", "utc", "GMT", "gmt"});
    const bool west = reader.take({"-"});
    if (!west && !reader.take({"+"})) {
        return utc ? std::optional(std::chrono::minutes(0)) : std::nullopt;
    }
    std::chrono::minutes offset = std::chrono::hours(reader.number(1, 2, 14));
    if (reader.take({":"}) || reader.digitsAhead() > 0) {
        offset += std::chrono::minutes(reader.number(2, 2, 59));
    }
    return west ? -offset : offset;
}

/// The Kafka version in a Confluent Platform version: 4.x has 1.x, 5.x has 2.0 to 2.5, 6.x has 2.6 to 2.8, 7.x has 3.x,
/// and so on. Patch numbers of the two products do not correspond, so the result is a release line.
std::optional<Release> kafkaOfConfluent(const Release& platform)
{
    const auto line = [](int major, int minor) {
        return parseRelease(std::to_string(major) + "." + std::to_string(minor));
    };
    switch (platform.major) {
    case 4:
        return line(1, platform.minor);
    case 5:
        return platform.minor <= 5 ? line(2, platform.minor) : std::nullopt;
    case 6:
        return line(2, platform.minor + 6);
    default:
        return line(platform.major - 4, platform.minor);
    }
}

} // namespace

std::string_view trimTyped(std::string_view text)
{
    constexpr std::string_view kPadding = " \t\r\n\"'";
    text.remove_prefix(std::min(text.find_first_not_of(kPadding), text.size()));
    return text.substr(0, text.find_last_not_of(kPadding) + 1);
}

std::string plainDecimal(std::string_view text)
{
    text = trimTyped(text);
    TypedReader reader(text);
    if (reader.take({"0x", "0X"})) {
        const auto value = numberInBase<std::uint64_t>(reader.rest(), 16);
        return value ? std::to_string(*value) : std::string(text);
    }

    std::string digits = text.starts_with('-') ? "-" : "";
    reader.take({"-", "+"});
    // Separators count as those of thousands only in groups of three digits, and not after a leading 0 as in 0.125.
    const bool mayBeGrouped = reader.digitsAhead() <= 3 && !reader.rest().starts_with('0');
    digits += reader.digits(1, text.size());
    for (const std::string_view separator : {",", ".", "'", " ", "_", "\u00a0", "\u202f", "\u2019", "\uff0c"}) {
        if (mayBeGrouped && reader.rest().starts_with(separator)) {
            while (reader.take({separator})) {
                digits += reader.digits(3, 3);
            }
            break; // a second kind of separator is a decimal point
        }
    }
    return reader.succeeded() ? digits : std::string(text);
}

std::optional<std::int64_t> parseTypedNumber(std::string_view text)
{
    return numberInBase<std::int64_t>(plainDecimal(text), 10);
}

TypedTime parseTypedTime(std::string_view text)
{
    using Form = TypedTime::Form;
    text = trimTyped(text);
    if (text.starts_with('[')) { // a line of server.log
        text = text.substr(0, text.find(']')).substr(1);
    }

    // Kafka's console consumer prints a timestamp with its type in front.
    TypedReader reader(text);
    const bool labelled = reader.take({"CreateTime:", "LogAppendTime:"});
    if (const auto number = parseTypedNumber(reader.rest())) {
        return {labelled ? Form::Exact : Form::Milliseconds, TimestampMs{*number}};
    }

    const auto date = readTypedDate(reader);
    // Digits directly after the date are a mistake in it, and must not be read as the hour.
    reader.require(reader.digitsAhead() == 0);
    const std::string_view afterDate = reader.rest();
    reader.skip(" Tt");
    const auto clock = reader.digitsAhead() > 0 ? readTypedClock(reader) : std::chrono::milliseconds(0);

    // The minus in 2025-03-04-16 and 2025-03-04 09:00-10:00 leads to an hour or to the end of a range, not to a zone.
    // In 11:12-05:00 that range would run backwards, and in 23:50-00:10 there is no such zone.
    const std::string_view typedClock = afterDate.substr(0, afterDate.size() - reader.rest().size());
    const bool isAsProgramsWrite = typedClock.starts_with('T') || std::ranges::count(typedClock, ':') == 2;
    const bool mayBeRange = !isAsProgramsWrite && !typedClock.ends_with(' ') && reader.rest().starts_with('-');
    const auto zone = readTypedZone(reader);
    if (mayBeRange && zone) {
        const bool isZoneInUse = -*zone >= std::chrono::hours(1) && zone->count() % 30 == 0;
        reader.require(isZoneInUse && -*zone <= clock);
    }

    if (!reader.succeeded()) {
        return {};
    }
    if (!date) {
        return {Form::Ambiguous};
    }
    const auto time = date->time_since_epoch() + clock - zone.value_or(std::chrono::minutes(0));
    return {zone ? Form::Exact : Form::NoZone, TimestampMs{time.count()}};
}

std::optional<TypedRelease> parseTypedRelease(std::string_view text)
{
    text = trimTyped(text);
    const bool namesConfluent = TypedReader(text).take({"confluent", "Confluent", "cp", "CP"});
    // Strimzi's tags start with the operator's version: 0.45.0-kafka-3.9.0.
    if (const std::size_t name = text.rfind("kafka"); name != std::string_view::npos) {
        text.remove_prefix(name);
    }
    TypedReader reader(text.substr(std::min(text.find_first_of(kDecimalDigits), text.size())));
    reader.take({"2.9.1-", "2.9.2-", "2.10-", "2.11-", "2.12-", "2.13-"}); // Scala's version
    std::string_view version = reader.rest().substr(0, reader.rest().find_first_not_of("0123456789."));
    if (version.ends_with('.')) {
        version.remove_suffix(1);
    }

    // A major version that Kafka has not reached, such as 7.6, can only be Confluent's.
    std::optional<Release> release = parseRelease(version);
    const bool confluent = release && (namesConfluent || release->major > kNewestRelease.major);
    if (confluent) {
        release = kafkaOfConfluent(*release);
    }
    if (!release || !isKnownRelease(*release)) {
        return std::nullopt;
    }
    return TypedRelease{*release, confluent};
}

} // namespace core
