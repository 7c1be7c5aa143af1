#pragma once
// Bytes as programs print them. The text may be cut off, and a byte that the cut may have changed is left out.

#include <cstddef>
#include <string_view>
#include <vector>

namespace core {

/// Reads "[0, 54, -62]" of Java or JSON, and "[0 54 194]" of Go. Empty for anything else.
std::vector<std::byte> bytesOfDecimalList(std::string_view text);

/// Reads Python's b'\x00\x016', also in bytearray() or in several pieces. Empty for anything else.
std::vector<std::byte> bytesOfPythonLiteral(std::string_view text);

} // namespace core
