#pragma once
// The part of a log that a finding blames, as blocks of core/report/bytes: one batch or corrupt range, and its
// neighbours.

#include "core/report/bytes/byte_rows.h"

namespace core {

struct LogScene {
    std::vector<ByteBlock> blocks = {}; // never empty, and without headings; of a long range only the first ones
    std::uint64_t end = 0;              // of the batch or range, in the file
    bool isValidBatch = false;
    std::optional<DamagedRange> damage = {}; // set if the bytes are not framed as one batch

    // The first blocks of the neighbours in the same segment, if those are valid batches.
    std::optional<ByteBlock> previous = {};
    std::optional<ByteBlock> next = {};
    bool endsFile = false;
};

/// At the finding's first place. Nothing if the log has no bytes there, or cannot be read.
std::optional<LogScene> readLogScene(const PartitionDir& partition, const Segment& segment, const Finding& finding,
                                     const CopiesBySegment& copies, const RunContext& context);

/// Up to `count` bytes from `pos` on, as far as the block's rows have them without a gap.
std::vector<std::byte> bytesInRows(const ByteBlock& block, std::uint64_t pos, std::size_t count);

} // namespace core
