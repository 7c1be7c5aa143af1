#pragma once
// File contents that are made from other bytes and take little memory of their own.

#include <cstdint>

#include "core/base/file_content.h"

namespace core {

/// A part of another content, which it keeps alive; no bytes are copied.
FileContent partOf(FileContent whole, std::uint64_t pos, std::uint64_t length);
/// A copy of `head`, filled up to `size` with zeros that take no memory.
FileContent withZeroTail(Bytes head, std::uint64_t size);

} // namespace core
