#pragma once
// The lines of kafka-topics.sh and kafka-configs.sh with --describe are longer than a terminal or a mail is wide.

#include <string>
#include <string_view>

namespace core {

/// Joins the pieces of each such line. Empty lines follow it in their place, so that line numbers hold.
std::string withToolLinesJoined(std::string_view text);

} // namespace core
