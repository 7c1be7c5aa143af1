#pragma once
// Decompresses the beginning of a stream whose end is gone.

#include "core/format/codec/codec.h"

namespace core {

/// Like decompress() for magic 2, but the block in which `input` ends gives its beginning too. The exception is zstd,
/// whose blocks are read from their end.
void decompressCutStream(CodecId codec, Bytes input, std::uint64_t limit, std::vector<std::byte>& out);

} // namespace core
