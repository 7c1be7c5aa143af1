#pragma once
// Compares what a read_committed consumer gets with what the transaction markers say. The two differ if a transaction
// index is wrong. The fetch size matters, because the consumer forgets all aborts with each response.

#include "core/broker/fetch/fetch_effect.h"
#include "core/broker/fetch/served_log.h"

namespace core {

struct CommittedRange {
    Offset from = {};
    Offset to = {}; // exclusive
    /// Whether the transactions count whose markers are in this segment. A broker rebuilds all indexes of a segment
    /// that has no offset index, so by default those do not.
    std::function<bool(const Segment&)> counts = [](const Segment& segment) { return segment.index.has_value(); };
    std::uint64_t fetchBytes = kDefaultFetchBytes;
};

struct CommittedRead {
    ConsumerEffects effects = {};
    std::int64_t fetchedBatches = 0;
    /// The consumer has reached the end of the range, and the marker of each transaction in it.
    bool isComplete = true;
};

/// How much is read outside a range for the transactions that cross its ends.
inline constexpr std::uint64_t kMostBytesAroundRange = std::uint64_t{4} << 20;

/// Reads batch headers and markers. Nothing if the effects cannot be told.
std::optional<CommittedRead> readAsCommitted(ServedLog& log, const CommittedRange& range);
/// Real fetches start wherever the consumer has caught up or was restarted, and a wrong entry can mislead only some.
/// This starts them all over `segment`. It takes a copy of the log, because it may use up the limit of its searches.
/// Nothing if no harm is found.
std::optional<ConsumerEffects> readWithSmallFetches(ServedLog log, const Segment& segment, CommittedRange range);
/// For a log with corrupt or missing batches, in which any marker can be lost. So only the transactions count that end
/// in the same one of the `intact` ranges, and each range gets a consumer of its own.
std::optional<ConsumerEffects> readIntactPartsAsCommitted(ServedLog& log, std::span<const CommittedRange> intact);

} // namespace core
