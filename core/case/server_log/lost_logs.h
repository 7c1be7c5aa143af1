#pragma once
// Finds the partitions that a broker had in one run and created anew in a later one, without a deletion in between.
// It also gives explainEmptyStart() two facts for the case that no such partition can be named.

#include "core/case/server_log/broker_run.h"

namespace core {

struct LostLogs {
    /// The message about the partitions that are still lost, if there are any. Each has a quote in `byPartition`, whose
    /// values have a `lostLog`.
    std::optional<LogMatch> match = {};
    /// Some partition was lost, but was then fetched from its leader or restored.
    bool cameBack = false;
    /// Where the last run, which loaded nothing, at once created a partition that the cluster already had.
    std::optional<LogMoment> createdAtStart = {};
};

/// `logs` are the digests of one broker, and `runs` are its runs.
LostLogs lostLogsOf(const std::vector<const LogDigest*>& logs, const std::vector<BrokerRun>& runs);

} // namespace core
