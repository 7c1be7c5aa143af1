#pragma once
// The figure of some bytes of any file, with a line for each field.

#include "core/base/run_context.h"
#include "core/io/directory.h"
#include "core/report/ticket/report_pins.h"

namespace core {

struct PinnedBytes {
    std::string dir = {};
    std::string file = {};
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    std::optional<std::uint64_t> compressedBatch = {}; // its position; `pos` then counts in its decompressed records
    std::optional<Offset> offset = {};                 // that the batch there must still have
};

/// Fails if the file no longer has the place.
Result<PinDrawing> drawBytes(const Directory& directory, const PinnedBytes& place, const RunContext& context);

} // namespace core
