#pragma once
// Predicts the startup of one log dir in parts: its root files, and each partition as if it were alone. So thousands of
// partitions take no more memory than one, and findings, startup page and report share the predictions.

#include "core/broker/startup/start_loss.h"
#include "core/storage/segment/partition.h"

namespace core {

class CheckCache;

/// A prediction with its loss counted, and without the resulting files, which would stay in memory.
struct PredictedStart {
    std::shared_ptr<const StartPrediction> prediction; // never null
    StartLoss loss;                                    // of partition()
    StartLoss nextLoss;                                // in the startup that follows a failed one

    const PartitionStart* partition() const; // the first; null if startup fails before loading it
    const PartitionStart* nextPartition() const;
    bool clean() const { return prediction->clean; }
    StartPrediction::Outcome outcome() const { return prediction->outcome; }
};
using StartHandle = std::shared_ptr<const PredictedStart>;

/// The outcome for a log dir, from that for its root files and those for single partitions.
class CombinedStart {
public:
    /// `whole`: all partitions will be added. A single one is loaded even by an incompatible Kafka version.
    CombinedStart(StartPrediction root, bool whole);
    /// Whether startup gets as far as loading this partition.
    bool loads(const std::string& dir) const;
    /// Takes over a failure, but not the partition itself.
    void add(const StartPrediction& one);
    StartPrediction take() && { return std::move(all_); }

private:
    StartPrediction all_;
    bool loadsNothing_;         // the node is refused before any log is loaded
    bool loadsOnlyMetadataLog_; // startup ends before the partitions of topics
};

class StartPredictor {
public:
    /// `options` are those of the log dir (Case::startOptions()). Without a cache, each call predicts again.
    StartPredictor(std::shared_ptr<const Directory> logDir, StartOptions options,
                   std::shared_ptr<CheckCache> cache = {});

    /// Root files and directory names only. Reads no log, so it is not cached.
    Result<StartPrediction> ofRoot(const RunContext& context) const;
    /// As if the partition were alone in the log dir. Without root files the shutdown counts as unclean.
    Result<StartHandle> ofPartition(const PartitionDir& partition, const RunContext& context) const;
    /// ofRoot(), to which partitions can be added.
    Result<CombinedStart> combined(const RunContext& context) const;
    /// The root and this partition, combined.
    Result<StartHandle> ofLogDir(const PartitionDir& partition, const RunContext& context) const;

private:
    std::shared_ptr<const Directory> logDir_;
    StartOptions options_;
    StartOptions partitionOptions_;
    std::shared_ptr<CheckCache> cache_;
};

} // namespace core
