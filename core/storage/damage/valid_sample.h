#pragma once
// What is normal in a segment, going by some valid batches: those at its start, and those after a corrupt range.

#include <array>

#include "core/base/file_content.h"
#include "core/base/run_context.h"

namespace core {

/// An intact batch header can have so many zeros in a row: producer ID, epoch and sequence 0, and the top of the count.
inline constexpr std::uint64_t kZerosInHeader = 17;

struct ValidSample {
    std::uint64_t longestZeros = kZerosInHeader; // in a row that intact data may have, as in padded values
    bool showsCompaction = false;
    bool hasTransactions = false;
    bool hasWrappers = false; // compressed messages of magic 0 or 1, whose headers name only their last offset

    /// Whether the offsets in the headers around corrupt bytes tell how many records those bytes held.
    bool offsetsCountRecords() const { return !showsCompaction && !hasTransactions && !hasWrappers; }
};

/// The sample grows with the range, so that a file with very many small ranges is not read over and over.
ValidSample sampleAround(const FileContent& log, ByteSpan corrupt);

/// About `bytes` of valid batches before the range, and as many after it. Each side ends at the first other fault.
std::array<ByteSpan, 2> validBatchesAround(const FileContent& log, ByteSpan corrupt, std::uint64_t bytes);

/// Whether a CRC vouches for all of these bytes. It is also false if their batch begins more than 8 MiB before them.
bool liesInValidBatches(const FileContent& log, ByteSpan span);

/// The first run of at least `shortest` zeros that ends after `from`, or an empty span at the end of `window`. Only
/// `window` is read.
ByteSpan nextZeroRun(const FileContent& log, std::uint64_t from, ByteSpan window, std::uint64_t shortest,
                     const RunContext& context);

} // namespace core
