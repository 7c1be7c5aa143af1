#pragma once
// The rows of a field that can have megabytes: a key, a value, a header, or bytes without a structure.

#include "core/report/bytes/byte_rows.h"

namespace core {

/// Adds them to `block.rows`. `bytes` is what the block's positions count in.
void addRowsOfLongField(ByteBlock& block, ByteField& field, Bytes bytes, const ByteRowsRequest& request);
/// Whether the user has opened a fold within these bytes of the block.
bool hasOpenFoldIn(const ByteBlock& block, ByteSpan span, const ByteFolding& folding);

} // namespace core
