#pragma once
// Headers whose name tells that their bytes are a binary number. Spring for Apache Kafka and Spring Cloud Stream add
// them to the records that they send to a retry topic or a dead letter topic.

#include <optional>
#include <string>
#include <string_view>

#include "core/format/record.h"

namespace core {

struct KnownHeader {
    std::int64_t number = 0;
    std::string time = {};      // if the number is one: "2025-03-04T08:00:00.000Z"
    std::string_view type = {}; // "int32", "int64" or "timestamp"

    std::string text() const { return time.empty() ? std::to_string(number) : time; }
};

/// Other clients write these headers as text. None of the numbers is so large that it begins with a character.
inline bool mayBeKnownHeader(const RecordHeader& header)
{
    const Bytes value = header.value.value_or(Bytes());
    return !value.empty() && value.size() <= sizeof(std::int64_t) &&
           (value[0] < std::byte{' '} || value[0] == std::byte{0xff});
}

/// Nothing for another name, and for a value that Spring would not have written.
std::optional<KnownHeader> readKnownHeader(const RecordHeader& header);

} // namespace core
