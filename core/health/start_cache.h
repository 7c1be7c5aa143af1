#pragma once
// The startup predictions of one opened log dir. Findings, verdict, startup page and report all ask here, so each
// partition is predicted once per Kafka version and kind of shutdown.

#include <atomic>
#include <map>
#include <mutex>

#include "core/health/frame/check_options.h"
#include "core/segment/partition.h"
#include "core/start/start_loss.h"

namespace core {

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
    explicit CombinedStart(StartPrediction root);
    /// Whether startup gets as far as loading this partition.
    bool loads(const std::string& dir) const;
    /// Takes over a failure, but not the partition itself.
    void add(const StartPrediction& one);
    StartPrediction take() && { return std::move(all_); }

private:
    StartPrediction all_;
    bool wrongIdentity_;
    bool aborted_;
};

/// Thread-safe. Between calls, only the Kafka version, the kind of shutdown and the cluster may differ in the options.
/// Files that changed are predicted again, and errors are not cached.
class StartCache {
public:
    /// `broker` supplies what CheckOptions lacks: disk, identity, topic ids and other log dirs.
    explicit StartCache(std::shared_ptr<const Directory> logDir, StartOptions broker = {});

    /// Root files and directory names only. Reads no log, so it is not cached.
    Result<StartPrediction> ofRoot(const CheckOptions& options, const RunContext& context,
                                   std::vector<std::shared_ptr<const Directory>> otherLogDirs = {}) const;
    /// As if the partition were alone in the log dir. Without root files the shutdown counts as unclean.
    Result<StartHandle> ofPartition(const PartitionDir& partition, const CheckOptions& options,
                                    const RunContext& context);
    /// ofRoot(), to which partitions can be added.
    Result<CombinedStart> combined(const CheckOptions& options, const RunContext& context) const;
    /// The root and this partition, combined.
    Result<StartHandle> ofLogDir(const PartitionDir& partition, const CheckOptions& options, const RunContext& context);

    /// Only while no other thread uses the cache.
    void clear() { entries_.clear(); }

    StartOptions startOptions(const CheckOptions& options, const RunContext& context) const;
    /// How often a partition was predicted, and how often a prediction was reused.
    std::size_t misses() const { return misses_; }
    std::size_t hits() const { return hits_; }

private:
    struct Entry {
        std::timed_mutex predicting;
        StartHandle start;
    };
    Entry& entryFor(const std::string& key);

    std::shared_ptr<const Directory> logDir_;
    StartOptions broker_;
    std::mutex mutex_;
    std::map<std::string, Entry> entries_;
    std::atomic<std::size_t> misses_ = 0;
    std::atomic<std::size_t> hits_ = 0;
};

} // namespace core
