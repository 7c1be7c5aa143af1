#pragma once
// Readable forms of bytes whose type is unknown.

#include <optional>
#include <string>
#include <vector>

#include "core/base/byte_cursor.h"
#include "core/base/text.h"

namespace core {

struct Interpretation {
    const char* type = "";
    TextArg value = {};
};

/// The start of `bytes` as each type that fits, and checksums of the first `selected` bytes.
std::vector<Interpretation> interpretBytes(Bytes bytes, std::size_t selected);

inline constexpr std::size_t kMaxFormattedBytes = std::size_t{128} << 10;

struct FormattedValue {
    Text format = {};                          // "JSON"; a guess from the content
    std::string body = {};                     // UTF-8, with no control characters but line breaks and tabs
    std::optional<std::int32_t> schemaId = {}; // if it starts like the Schema Registry wire format
    bool truncated = false;
};
FormattedValue formatValue(Bytes bytes);

/// The fields in the style of protoc --decode_raw; nothing unless all of `bytes` is a message.
std::optional<std::string> formatProtobuf(Bytes bytes);

} // namespace core
