#include "core/format/values/logical_types.h"

#include <algorithm>
#include <chrono>
#include <fmt/format.h>

#include "core/format/values/json_value.h"

namespace core {

namespace {

constexpr std::int64_t kSecondsOfDay = 86'400;
constexpr std::int64_t kFirstDay = -719'162; // of the year 1
constexpr std::int64_t kLastDay = 2'932'896; // of 9999
constexpr std::size_t kMostDecimalBytes = 128;
constexpr std::int32_t kMostWrittenZeros = 400;

/// Those of Avro's specification, and then those of Connect and Debezium, whose names are Java's and so have dots.
constexpr auto kLogicalTypes = std::to_array<LogicalType>({
    {"decimal", LogicalType::Decimal},
    {"big-decimal", LogicalType::BigDecimal},
    {"uuid", LogicalType::Uuid},
    {"duration", LogicalType::Duration},
    {"date", LogicalType::Date},
    {"time-millis", LogicalType::Time, 3},
    {"time-micros", LogicalType::Time, 6},
    {"timestamp-millis", LogicalType::Instant, 3},
    {"timestamp-micros", LogicalType::Instant, 6},
    {"timestamp-nanos", LogicalType::Instant, 9},
    {"local-timestamp-millis", LogicalType::Local, 3},
    {"local-timestamp-micros", LogicalType::Local, 6},
    {"local-timestamp-nanos", LogicalType::Local, 9},
    {"org.apache.kafka.connect.data.Decimal", LogicalType::Decimal},
    {"org.apache.kafka.connect.data.Date", LogicalType::Date},
    {"org.apache.kafka.connect.data.Time", LogicalType::Time, 3},
    {"org.apache.kafka.connect.data.Timestamp", LogicalType::Instant, 3},
    {"io.debezium.data.VariableScaleDecimal", LogicalType::ScaledDecimal},
    {"io.debezium.time.Date", LogicalType::Date},
    {"io.debezium.time.Time", LogicalType::Time, 3},
    {"io.debezium.time.MicroTime", LogicalType::Time, 6},
    {"io.debezium.time.NanoTime", LogicalType::Time, 9},
    {"io.debezium.time.Timestamp", LogicalType::Local, 3},
    {"io.debezium.time.MicroTimestamp", LogicalType::Local, 6},
    {"io.debezium.time.NanoTimestamp", LogicalType::Local, 9},
    {"io.debezium.time.MicroDuration", LogicalType::Seconds, 6},
    {"io.debezium.time.NanoDuration", LogicalType::Seconds, 9},
});

const LogicalType* logicalTypeNamed(std::string_view name)
{
    const auto* const found = std::ranges::find(kLogicalTypes, name, &LogicalType::name);
    return found == kLogicalTypes.end() ? nullptr : found;
}

std::int64_t unitsOfSecond(int digits)
{
    switch (digits) {
    case 0:
        return 1;
    case 3:
        return 1'000;
    case 6:
        return 1'000'000;
    default:
        return 1'000'000'000;
    }
}

/// Divides and rounds down, also for times before 1970. `value` becomes the remainder, which is not negative.
std::int64_t takeMultiples(std::int64_t& value, std::int64_t of)
{
    const std::int64_t multiples = value / of - (value % of < 0 ? 1 : 0);
    value = value % of + (value % of < 0 ? of : 0);
    return multiples;
}

/// A date or a time as a JSON string. It is built on the stack, because every record can have several.
class TimeText {
public:
    TimeText& add(char c)
    {
        text_[size_++] = c;
        return *this;
    }
    TimeText& add(std::int64_t value, std::size_t digits)
    {
        auto rest = static_cast<std::uint32_t>(value);
        for (std::size_t i = digits; i > 0; --i, rest /= 10) {
            text_[size_ + i - 1] = static_cast<char>('0' + rest % 10);
        }
        size_ += digits;
        return *this;
    }
    TimeText& addDate(std::int64_t days)
    {
        const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
        add(int{date.year()}, 4).add('-').add(unsigned{date.month()}, 2).add('-');
        return add(unsigned{date.day()}, 2);
    }
    TimeText& addTime(std::int64_t seconds, std::int64_t units, int digits)
    {
        add(seconds / 3600, 2).add(':').add(seconds / 60 % 60, 2).add(':').add(seconds % 60, 2);
        return digits == 0 ? *this : add('.').add(units, static_cast<std::size_t>(digits));
    }
    bool write(ValueWriter& writer)
    {
        add('"');
        writer.put({text_.data(), size_});
        return true;
    }

private:
    std::array<char, 40> text_ = {'"'};
    std::size_t size_ = 1;
};

/// The decimal digits of the absolute value of a big-endian number in two's complement.
std::string magnitudeDigits(Bytes unscaled, bool negative)
{
    if (unscaled.size() <= sizeof(std::uint64_t)) {
        std::uint64_t bits = negative ? ~std::uint64_t{0} : 0;
        for (const std::byte byte : unscaled) {
            bits = bits << 8U | std::to_integer<std::uint64_t>(byte);
        }
        return std::to_string(negative ? 0 - bits : bits);
    }

    // Longer numbers are converted by long multiplication. A negative one is negated: inverted, and then 1 is added.
    std::string digits(1, 0); // their values, lowest first
    const auto multiplyAdd = [&digits](unsigned factor, unsigned carry) {
        for (std::size_t i = 0; i < digits.size() || carry > 0; ++i, carry /= 10) {
            digits.resize(std::max(digits.size(), i + 1));
            carry += factor * static_cast<unsigned>(digits[i]);
            digits[i] = static_cast<char>(carry % 10);
        }
    };
    for (const std::byte byte : unscaled) {
        multiplyAdd(256, std::to_integer<unsigned>(negative ? ~byte : byte));
    }
    multiplyAdd(1, negative ? 1 : 0);

    std::ranges::reverse(digits);
    std::ranges::for_each(digits, [](char& digit) { digit = static_cast<char>(digit + '0'); });
    return digits;
}

/// "PT90.500000S"
void writeSeconds(ValueWriter& writer, std::int64_t units, int digits)
{
    const auto magnitude = units < 0 ? 0 - static_cast<std::uint64_t>(units) : static_cast<std::uint64_t>(units);
    const auto perSecond = static_cast<std::uint64_t>(unitsOfSecond(digits));
    writer.put(
        fmt::format("\"{}PT{}.{:0{}}S\"", units < 0 ? "-" : "", magnitude / perSecond, magnitude % perSecond, digits));
}

} // namespace

TypeAnnotation annotationOfAvro(JsonValue type)
{
    // The specification says to ignore a logical type that is unknown or invalid.
    const std::int32_t scale = type["scale"].integer().value_or(0);
    return {.type = scale < 0 ? nullptr : logicalTypeNamed(type["logicalType"].text()), .scale = scale};
}

TypeAnnotation annotationOfConnect(std::string_view name, JsonValue parameters)
{
    // A user's own schema may well be called "date".
    const bool isJavaName = name.find('.') != std::string_view::npos;
    const LogicalType* const type = isJavaName ? logicalTypeNamed(name) : nullptr;
    if (type == nullptr || type->kind != LogicalType::Decimal) {
        return {.type = type};
    }

    // Connect writes all parameters as strings. Without its scale, the digits of a decimal mean nothing.
    const std::optional<std::int32_t> scale = wholeNumberInJson<std::int32_t>(parameters["scale"].text());
    return scale ? TypeAnnotation{.type = type, .scale = *scale} : TypeAnnotation();
}

bool writeTime(ValueWriter& writer, const LogicalType& type, std::int64_t value)
{
    switch (type.kind) {
    case LogicalType::Date:
        return writeDate(writer, value);
    case LogicalType::Time:
        return writeTimeOfDay(writer, value, type.digits);
    case LogicalType::Seconds:
        writeSeconds(writer, value, type.digits);
        return true;
    default:
        return writeDateTime(writer, 0, value, type.digits, type.kind == LogicalType::Instant);
    }
}

void writeConvertedTime(ValueWriter& writer, const LogicalType& type, std::int64_t value)
{
    if (!writeTime(writer, type, value)) {
        writer.number(value);
    } else if (writer.keepsNodes()) {
        writer.noteConversion(std::to_string(value), type.name);
    }
}

bool writeDecimal(ValueWriter& writer, Bytes unscaled, std::int32_t scale)
{
    if (unscaled.size() > kMostDecimalBytes) {
        return false;
    }
    const bool negative = !unscaled.empty() && unscaled[0] >= std::byte{0x80};
    const std::string magnitude = magnitudeDigits(unscaled, negative);
    const std::string_view digits = magnitude;
    const auto places = static_cast<std::size_t>(scale);

    writer.put(negative ? std::string_view("\"-") : std::string_view("\""));
    if (scale == 0) {
        writer.put(digits);
    } else if (scale < 0 || scale > kMostWrittenZeros) {
        writer.put(fmt::format("{}E{:+}", digits, -std::int64_t{scale}));
    } else if (digits.size() > places) {
        writer.put(digits.substr(0, digits.size() - places));
        writer.put('.');
        writer.put(digits.substr(digits.size() - places));
    } else {
        writer.put("0.");
        writer.put(std::string(places - digits.size(), '0'));
        writer.put(digits);
    }
    writer.put('"');
    return true;
}

bool writeDate(ValueWriter& writer, std::int64_t days)
{
    return days >= kFirstDay && days <= kLastDay && TimeText().addDate(days).write(writer);
}

bool writeTimeOfDay(ValueWriter& writer, std::int64_t units, int digits)
{
    const std::int64_t seconds = takeMultiples(units, unitsOfSecond(digits));
    return seconds >= 0 && seconds < kSecondsOfDay && TimeText().addTime(seconds, units, digits).write(writer);
}

bool writeDateTime(ValueWriter& writer, std::int64_t seconds, std::int64_t units, int digits, bool utc)
{
    if (__builtin_add_overflow(seconds, takeMultiples(units, unitsOfSecond(digits)), &seconds)) {
        return false;
    }
    const std::int64_t days = takeMultiples(seconds, kSecondsOfDay);
    if (days < kFirstDay || days > kLastDay) {
        return false;
    }
    TimeText text;
    text.addDate(days).add('T').addTime(seconds, units, digits);
    return (utc ? text.add('Z') : text).write(writer);
}

bool writeUuid(ValueWriter& writer, Bytes bytes)
{
    if (bytes.size() != 16) {
        return false;
    }
    const auto high = loadBe<std::uint64_t>(bytes.data());
    const auto low = loadBe<std::uint64_t>(&bytes[8]);
    writer.put(fmt::format("\"{:08x}-{:04x}-{:04x}-{:04x}-{:012x}\"", high >> 32U, high >> 16U & 0xffffU,
                           high & 0xffffU, low >> 48U, low & 0xffff'ffff'ffffU));
    return true;
}

bool writeAvroDuration(ValueWriter& writer, Bytes bytes)
{
    if (bytes.size() != 12) {
        return false;
    }
    const std::uint64_t ms = littleEndian(bytes.last(4));
    writer.put(fmt::format("\"P{}M{}DT{}.{:03}S\"", littleEndian(bytes.first(4)), littleEndian(bytes.subspan(4, 4)),
                           ms / 1000, ms % 1000));
    return true;
}

} // namespace core
