#pragma once
// Makes the findings agree with the predicted startup (health checks 12.5):
//   1. A finding whose file or segment startup touches says what startup does to it. One that startup does not touch
//      loses any claim that it would.
//   2. A failure is put on the finding that causes it, and a loss on the worst finding that startup acts on.
//   3. A bad outcome that no finding accounts for becomes a finding of its own.
// So the findings hold everything that the verdict needs. StartOutlook only adds the numbers for describing startup.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/run_context.h"
#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/check_partition/start_predictor.h"
#include "core/diagnosis/offsets/offset_set.h"

namespace core {

/// The records that startup removes from one replica.
struct StartupDiscard {
    std::string dir = {};
    OffsetSet offsets = {};
    std::uint64_t records = 0;
    std::uint64_t intact = 0;
    bool isCertain = true; // otherwise it takes an unclean shutdown, and the kind of the last one is unknown
    bool isUpperBound = false; // of `records`
};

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
    Text downgrade = {};
    std::int64_t brokers = 0;                  // with a prediction; counted by assess()
    std::uint64_t expiredSegments = 0;         // deleted by the first retention check
    std::uint64_t expiredBytes = 0;
    std::uint64_t timedOutTransactions = 0; // partitions in which the coordinator aborts one
    std::vector<StartupDiscard> discards = {}; // `lostRecords` and `recordsAtRisk`, by replica

    void add(const StartOutlook& other);
    /// Whether `lostRecords` and `recordsAtRisk` can be too high.
    bool isUpperBound() const;
};

/// Returns one entry, or none if startup discards no record of the partition.
std::vector<StartupDiscard> discardsOf(const PartitionStart& partition, const StartLoss& loss, bool isCertain = true);

StartOutlook startOutlook(const StartPrediction& prediction);
StartOutlook startOutlook(const PredictedStart& start, std::optional<Offset> highWatermark, bool known = true);

/// `findings` are those of the broker's root files, by log dir. `prediction` is for the root of the log dir `own`.
void agreeOnRoot(std::vector<std::vector<Finding>>& findings, std::size_t own, const StartPrediction& prediction);

/// What the findings of a broker's root files already account for.
struct Accounted {
    BrokerEffect failure = BrokerEffect::Normal; // the worst effect of any
    bool stray = false;                          // this partition is set aside
};
/// `outlook` is that of `predicted`; it is not known without root files.
void agreeOnPartition(std::vector<Finding>& findings, const std::string& dir, const PredictedStart& predicted,
                      const StartOutlook& outlook, const Accounted& accounted = {});

/// `predicted` is the startup after a crash, but a running broker is normally stopped cleanly. So an index that only
/// log recovery would rebuild stays wrong.
void expectCleanRestart(std::vector<Finding>& findings, const PredictedStart& predicted);

/// Tells whether the startup changes a finding's file or segment. `predicted` must outlive the result.
std::function<bool(const Finding&)> touchedBy(const PredictedStart& predicted);

} // namespace core
