#pragma once
// Compression to an exact size, so that a rewritten batch keeps its position in the file.

#include <cstdint>
#include <optional>
#include <vector>

#include "core/format/codec/codec.h"

namespace core {

/// Pads with constructs that Kafka's Java readers skip. Nothing if `input` does not fit into `size` bytes.
std::optional<std::vector<std::byte>> compressToSize(CodecId codec, std::int8_t magic, Bytes input, std::size_t size);

} // namespace core
