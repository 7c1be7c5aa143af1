#pragma once
// Numbers and bytes that stand for something else, as JSON strings. Each returns false, and writes nothing, for a value
// outside its range.

#include <array>

#include "core/format/values/value_writer.h"

namespace core {

class JsonValue;

/// Gives a meaning to a number, to bytes or to a record.
struct LogicalType {
    enum Kind : std::uint8_t {
        // Of a number.
        Date,
        Time,
        Instant,
        Local,
        Seconds, // a duration
        // Of bytes.
        Decimal,    // the schema has the scale
        BigDecimal, // the bytes have the scale
        Uuid,
        Duration, // months, days and milliseconds
        // Of a record with the fields "scale" and "value".
        ScaledDecimal
    };
    std::string_view name;
    Kind kind;
    int digits = 0; // decimal places of a second
};

/// What a schema says about the meaning of one of its types.
struct TypeAnnotation {
    const LogicalType* type = nullptr; // null: nothing that is known and valid
    std::int32_t scale = 0;            // of a Decimal
};

/// From the members "logicalType" and "scale" of a type of Avro.
TypeAnnotation annotationOfAvro(JsonValue type);
/// From the name and the parameters of a schema of Kafka Connect, which its converters carry into JSON and into Avro.
TypeAnnotation annotationOfConnect(std::string_view name, JsonValue parameters);

/// A number of a type that is a date, a time or a duration.
bool writeTime(ValueWriter& writer, const LogicalType& type, std::int64_t value);
/// The same, and notes the conversion. Outside the range, it writes the number.
void writeConvertedTime(ValueWriter& writer, const LogicalType& type, std::int64_t value);

/// "-12.30", from big-endian two's complement.
bool writeDecimal(ValueWriter& writer, Bytes unscaled, std::int32_t scale);
/// "2024-02-29", from days since 1970.
bool writeDate(ValueWriter& writer, std::int64_t days);
/// "23:59:59.250". `units` have `digits` decimal places of a second: 0, 3, 6 or 9.
bool writeTimeOfDay(ValueWriter& writer, std::int64_t units, int digits);
/// "2024-02-29T23:59:59.250", with "Z" if it is `utc`. `units` are added to `seconds`.
bool writeDateTime(ValueWriter& writer, std::int64_t seconds, std::int64_t units, int digits, bool utc);
bool writeUuid(ValueWriter& writer, Bytes bytes);
/// "P1M2DT0.003S", from Avro's months, days and milliseconds.
bool writeAvroDuration(ValueWriter& writer, Bytes bytes);

/// Nothing unless all of `digits` are a number in the range of `Integer`.
template <class Integer>
std::optional<Integer> wholeNumberInJson(std::string_view digits)
{
    Integer value = 0;
    const auto [end, fault] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    return fault == std::errc{} && end == digits.data() + digits.size() ? std::optional(value) : std::nullopt;
}

/// Little-endian, as both Avro and Protobuf store fixed-size numbers. At most 8 bytes.
inline std::uint64_t littleEndian(Bytes bytes)
{
    std::array<std::byte, 8> padded = {};
    std::memcpy(padded.data(), bytes.data(), bytes.size());
    return __builtin_bswap64(loadBe<std::uint64_t>(padded.data()));
}

} // namespace core
