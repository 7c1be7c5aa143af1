#pragma once
// The zeros in corrupt bytes that cannot be what the broker wrote. Findings, the report and the window name only these.

#include <vector>

#include "core/format/batch.h"
#include "core/storage/damage/known_damage.h"

namespace core {

/// Limits the memory for a range with very many holes.
inline constexpr std::size_t kMostZeroRuns = 20'000;

/// The first `most` runs, in file order. `corrupt` is a batch that fails its CRC, or a range without a batch.
std::vector<ByteSpan> provenZerosIn(const FileContent& log, ByteSpan corrupt, std::size_t most,
                                    const RunContext& context);

/// The same for a batch that fails its CRC. It has none if one flipped bit explains that.
std::vector<ByteSpan> provenZerosOf(const FileContent& log, const BatchHeader& batch, std::size_t most,
                                    const RunContext& context);

} // namespace core
