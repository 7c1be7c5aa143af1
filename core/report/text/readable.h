#pragma once
// Numbers for people. Offsets and positions keep their plain digits, because they are pasted into Kafka's tools.

#include "core/base/text.h"

namespace core {

/// "2,463,488"
std::string readableCount(std::uint64_t count);
/// "2,166 bytes", and from 10 KiB on "10.0 MiB".
std::string readableSize(std::uint64_t bytes);
/// As english(), with readable counts and sizes.
std::string readable(const Text& text);

} // namespace core
