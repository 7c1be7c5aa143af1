#pragma once
// Breaks the fields of a block into rows.

#include "core/report/bytes/byte_rows.h"

namespace core {

/// Fills in `block.rows`. `bytes` is what the block's positions count in.
void layOutRows(ByteBlock& block, Bytes bytes, const ByteRowsRequest& request);

} // namespace core
