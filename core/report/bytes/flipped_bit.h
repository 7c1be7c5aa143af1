#pragma once
// A flipped bit as the rows of bytes show it: what its byte is and should be, and the CRCs that prove it.

#include "core/report/bytes/byte_rows.h"

namespace core {

/// For a batch whose CRC does not match. Nothing unless a single bit explains that.
std::optional<FlippedBit> flippedBitOf(const FileContent& log, const BatchHeader& header);
/// Adds the readings. `field` has the flipped byte, and `log` is the whole file.
FlippedBit withReadings(FlippedBit flip, const Field& field, Bytes log);

} // namespace core
