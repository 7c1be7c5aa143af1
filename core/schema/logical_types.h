#pragma once
// Numbers and bytes that stand for something else, as JSON strings. Each returns false, and writes nothing, for a value
// outside its range.

#include <array>

#include "core/schema/value_writer.h"

namespace core {

/// Gives a meaning to a number or to bytes.
struct LogicalType {
    enum Kind : std::uint8_t { Date, Time, Instant, Local, Decimal, BigDecimal, Uuid, Duration };
    std::string_view name;
    Kind kind;
    int digits = 0; // decimal places of a second
};

/// A type of Avro or Debezium, or null.
const LogicalType* logicalTypeNamed(std::string_view name);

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

/// Little-endian, as both Avro and Protobuf store fixed-size numbers. At most 8 bytes.
inline std::uint64_t littleEndian(Bytes bytes)
{
    std::array<std::byte, 8> padded = {};
    std::memcpy(padded.data(), bytes.data(), bytes.size());
    return __builtin_bswap64(loadBe<std::uint64_t>(padded.data()));
}

} // namespace core
