#pragma once
// What the next start does about findings, by its prediction (health checks 12.5): one source of truth for what a
// finding says the broker will do. A check's own words stay where a start says nothing, as about what happens later in
// service.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/health/check.h"
#include "core/health/start_cache.h"

namespace core {

/// What predicted starts say of a broker's log dirs, added up.
struct StartOutlook {
    bool known = false; // at least one start was predicted
    bool clean = true;  // all of them were clean ones
    std::optional<StartFailure> failure = {};
    std::optional<StartPrediction::Outcome> retry = {}; // of the startup that follows a failed one
    std::uint64_t retryLostRecords = 0;
    std::uint64_t lostRecords = 0;   // as StartLoss counts them
    std::uint64_t intactRecords = 0; // of them, with a valid checksum
    std::uint64_t lostOffsets = 0;   // the width of their offset ranges, gaps included
    std::uint64_t lostBytes = 0;
    std::optional<StartLoss::Part> firstLoss = {};
    std::string firstLossDir = {};
    std::uint64_t rebuiltSegments = 0;
    Text stray = {};                 // why a partition is set aside
    bool belowHighWatermark = false; // startup removes acknowledged records, and not all of them are intact
    /// Without root files nothing is known; these are the results of recovering the whole log.
    std::uint64_t recordsAtRisk = 0;
    Text possibleFailure = {};
    Text incompatible = {}; // as in StartPrediction
    bool wholeLogDir = false;
    bool metadataUnread = false; // a KRaft log dir was checked without its metadata log
    Text olderWriter = {};       // the outcome with the Kafka version that wrote the files
    Text downgrade = {};
    std::optional<Release> oldestRelease = {}; // that supports the feature levels
    std::int64_t brokers = 0;                  // with a prediction; counted by checkLogDirs()
    std::uint64_t expiredSegments = 0;         // deleted by the first retention check
    std::uint64_t expiredBytes = 0;
    std::uint64_t timedOutTransactions = 0; // partitions in which the coordinator aborts one

    void add(const StartOutlook& other);
};

/// Root files or the options say whether the last shutdown was clean.
bool isStartKnown(const PartitionDir& partition, const CheckOptions& options);
StartOutlook startOutlook(const StartPrediction& prediction);
StartOutlook startOutlook(const PredictedStart& start, std::optional<Offset> highWatermark, bool known = true);

/// Findings of root files.
void agreeOnRoot(std::vector<Finding>& findings, const StartPrediction& prediction);

/// Findings of one partition.
void agreeOnPartition(std::vector<Finding>& findings, const PredictedStart& predicted);

/// Tells whether the startup changes a finding's file or segment. `predicted` must outlive the result.
std::function<bool(const Finding&)> touchedBy(const PredictedStart& predicted);

} // namespace core
