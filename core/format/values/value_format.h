#pragma once
// The serialization format of a record value, judged by its first and last bytes.

#include <cstdint>
#include <string_view>

#include "core/base/byte_cursor.h"

namespace core {

enum class ValueFormat : std::uint8_t { Registry, Json, Other, Mismatch }; // only its schema can show a Mismatch

/// The wire format of Schema Registry: a zero byte, then the id. 0: another format.
inline std::int32_t schemaIdOf(Bytes value)
{
    constexpr std::int32_t kMaxSchemaId = 1 << 24;
    const std::int32_t id = value.size() >= 5 && value[0] == std::byte{0} ? loadBe<std::int32_t>(&value[1]) : 0;
    return id > 0 && id < kMaxSchemaId ? id : 0;
}

inline ValueFormat formatOfValue(Bytes value)
{
    if (schemaIdOf(value) != 0) {
        return ValueFormat::Registry;
    }
    const std::string_view text(reinterpret_cast<const char*>(value.data()), value.size());
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    if (first == std::string_view::npos) {
        return ValueFormat::Other;
    }
    const char last = text[text.find_last_not_of(" \t\r\n")];
    return (text[first] == '{' && last == '}') || (text[first] == '[' && last == ']') ? ValueFormat::Json
                                                                                      : ValueFormat::Other;
}

} // namespace core
