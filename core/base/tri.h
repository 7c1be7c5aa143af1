#pragma once
// The answer to a question that the files at hand may leave open.

#include <cstdint>

namespace core {

enum class Tri : std::uint8_t { No, Yes, Unknown };

} // namespace core
