#pragma once
// A quick search for a short text, with which filters rule out most records before they parse them or run RE2.

#include <string_view>

namespace core {

/// True if `text` contains `wanted`, whatever the case of its ASCII letters. It can also be true if not: for bytes that
/// differ in the bit of the case alone, such as [ and {, and for a long `wanted` of which only the start occurs.
bool mayContain(std::string_view text, std::string_view wanted);

/// The first position for which mayContain() holds, or npos.
std::size_t findLikely(std::string_view text, std::string_view wanted);

/// The length of a start of `text` that is all printable ASCII. It can end up to 16 bytes before the first other byte.
std::size_t skipPrintableAscii(std::string_view text);

} // namespace core
