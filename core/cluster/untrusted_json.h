#pragma once
// Reads values from the JSON of another machine. None of these functions fails: a member that is missing or has the
// wrong type gives a default. Texts are limited in length and safe to print.

#include <optional>
#include <simdjson.h>
#include <vector>

#include "core/format/text_files.h"
#include "core/report/text/report_language.h"

namespace core {

/// A value, or the reason why there is none. Its members and elements are then missing too, so lookups can be chained.
using JsonNode = simdjson::simdjson_result<simdjson::dom::element>;

} // namespace core

namespace core::untrusted {

inline constexpr std::size_t kMaxTextBytes = 2000;

template <class Value>
Value valueOr(const JsonNode& node, Value otherwise)
{
    Value value = otherwise;
    return node.get(value) == simdjson::SUCCESS ? value : otherwise;
}

/// Whether the member exists, even if it is null.
bool isPresent(const JsonNode& node);
bool isTrue(const JsonNode& node);
/// Returns the elements of an array, and none for any other value.
std::vector<JsonNode> elementsOf(const JsonNode& node);

/// Returns the first `maxBytes` of a string, with what is not printable escaped.
std::string textOf(const JsonNode& node, std::size_t maxBytes = kMaxTextBytes);
/// Returns an English sentence as a Text that can be translated. A missing one gives the empty Text.
Text storedTextOf(const JsonNode& node);

/// Returns an integer unless it is negative. Offsets, epochs and IDs are read with this, so that their
/// differences cannot overflow.
std::optional<std::int64_t> naturalOf(const JsonNode& node);
std::optional<Offset> offsetOf(const JsonNode& node);
std::optional<TimestampMs> timestampOf(const JsonNode& node);
/// Returns a node ID or a leader epoch, limited to Kafka's 32 bits. Without one it returns -1, as Kafka does.
std::int32_t int32Of(const JsonNode& node);
std::optional<std::int32_t> nodeIdOf(const JsonNode& node);

} // namespace core::untrusted
