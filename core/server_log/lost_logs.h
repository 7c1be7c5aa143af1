#pragma once
// Partitions that a broker had in one run and created anew in a later one, without a deletion in between.

#include "core/server_log/broker_run.h"

namespace core {

struct LostLogs {
    /// It has a quote for each partition, whose numbers are read with the two functions below.
    std::optional<LogMatch> match = {};
    bool cameBack = false; // a lost one was fetched from its leader or restored
    /// The last run loaded nothing, and at once created a partition that the cluster already had.
    std::optional<LogMoment> createdAtStart = {};
};

LostLogs lostLogsOf(const std::vector<const LogDigest*>& logs, const std::vector<BrokerRun>& runs);

/// The log end offset before the loss; 0 if the log does not show it.
inline Offset lostEndOf(const LogQuote& quote)
{
    return Offset{quote.values.numbers.at(0)};
}

/// If the partition reaches that offset again, it has the old records and not new ones in their place.
inline bool canOnlyComeBack(const LogQuote& quote)
{
    return quote.values.numbers.at(1) != 0;
}

} // namespace core
