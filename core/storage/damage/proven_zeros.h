#pragma once
// The zeros in corrupt bytes that cannot be what the broker wrote.

#include <vector>

#include "core/base/file_content.h"
#include "core/base/run_context.h"

namespace core {

/// Limits the memory for a range with very many holes.
inline constexpr std::size_t kMostZeroRuns = 20'000;

/// The first `most` runs, in file order. `corrupt` is a batch that fails its CRC, or a range without a batch.
std::vector<ByteSpan> provenZerosIn(const FileContent& log, ByteSpan corrupt, std::size_t most,
                                    const RunContext& context);

} // namespace core
