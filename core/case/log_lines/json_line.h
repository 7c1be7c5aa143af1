#pragma once
// Turns a line of a log in JSON into the text that Kafka's usual layout would have had.

#include <optional>
#include <string>
#include <string_view>

namespace core {

/// Returns the lines that a JSON log record stands for, or nothing if `line` is not one. The record may be cut off.
std::optional<std::string> linesOfJsonRecord(std::string_view line);

} // namespace core
