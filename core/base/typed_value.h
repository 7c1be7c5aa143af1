#pragma once
// Numbers, times and Kafka versions as people type and paste them, for both programs.

#include <optional>
#include <string>
#include <string_view>

#include "core/base/id.h"
#include "core/base/release.h"

namespace core {

/// Without surrounding white space and quotes.
std::string_view trimTyped(std::string_view text);

/// "1990" for "1,990", "1 990", "+1990" and "0x7C6". Other text is only trimmed.
std::string plainDecimal(std::string_view text);
std::optional<std::int64_t> parseTypedNumber(std::string_view text);

struct TypedTime {
    enum class Form : std::uint8_t {
        Invalid,
        Ambiguous,    // 03/04/2025
        Milliseconds, // a bare number
        Exact,        // a date with a time zone, or "CreateTime: 1741082400000"
        NoZone,       // read as UTC
    };
    Form form = Form::Invalid;
    std::optional<TimestampMs> time = {};
};
/// Milliseconds since 1970, ISO 8601, "2025/03/04 10:00", or a line of server.log.
TypedTime parseTypedTime(std::string_view text);

struct TypedRelease {
    Release release = kNewestRelease;
    bool confluent = false; // mapped from a Confluent Platform version
};
/// Finds a known Kafka version in "v3.9", "kafka_2.13-3.9.0.tgz", "3.7.x", "7.6.1-ccs" or an image tag.
std::optional<TypedRelease> parseTypedRelease(std::string_view text);

} // namespace core
