#pragma once
// Measures real batches: their size under each codec, and when merged as a lingering producer would.

#include <array>
#include <cstdint>

#include "core/storage/segment/partition.h"

namespace core {

inline constexpr std::int64_t kSampledLingerMs = 100;
inline constexpr std::array kSampledCodecs = {CodecId::None, CodecId::Gzip, CodecId::Snappy, CodecId::Lz4,
                                              CodecId::Zstd};

/// All sizes include the batch headers.
struct BatchSample {
    std::int64_t batches = 0;
    std::int64_t records = 0;
    std::int64_t storedBytes = 0;
    std::int64_t legacyBatches = 0;
    std::array<std::int64_t, kSampledCodecs.size()> recompressed = {}; // the size with each codec
    std::int64_t mergedBatches = 0; // as a producer with linger.ms = kSampledLingerMs would have sent them
    std::int64_t mergedBytes = 0;
    std::int64_t keyedRecords = 0;
};

/// Adds runs of batches with valid checksums from evenly spaced positions, about `budgetBytes` when decompressed.
Status sampleBatches(const PartitionDir& partition, std::uint64_t budgetBytes, const RunContext& context,
                     BatchSample& sample);

} // namespace core
