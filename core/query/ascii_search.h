#pragma once
// A quick search for a short text, with which filters rule out most records before they parse them or run RE2.

#include <string_view>

namespace core {

/// True if `text` contains `wanted`, whatever the case of its ASCII letters. It can also be true if not: for bytes that
/// differ in the bit of the case alone, such as [ and {, and for a long `wanted` of which only the start occurs.
bool mayContain(std::string_view text, std::string_view wanted);

} // namespace core
