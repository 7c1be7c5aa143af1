#pragma once
// Searches all files of a partition byte for byte, whatever those bytes are: records, headers, corrupt ranges or
// indexes.

#include "core/records/query/match_count.h"

namespace core {

/// The text or the x: bytes that were typed. Nothing if that is a filter.
std::optional<Pattern> parseByteSearch(std::string_view typed);

/// The logs come first, in order. The search goes on after the end of a match. `advanced` gets the count so far, from
/// one thread at a time. The only error is Cancelled.
Result<MatchCount> countStoredMatches(const PartitionDir& partition, const Pattern& pattern,
                                      const std::function<void(const MatchCount&)>& advanced,
                                      const RunContext& context);

} // namespace core
