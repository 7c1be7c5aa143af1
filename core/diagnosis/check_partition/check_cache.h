#pragma once
// What outlives a check in the window: the summaries of segments, and above them the findings and startup predictions
// of whole partitions. With it, a check for another Kafka version, or after a change to another partition, gives the
// same result as a fresh one without even opening the segments again.

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

#include "core/diagnosis/check_partition/check.h"
#include "core/diagnosis/check_partition/start_predictor.h"
#include "core/diagnosis/check_support/check_context.h"
#include "core/storage/segment/segment_summaries.h"

namespace core {

/// Thread-safe. A file counts as unchanged while its identity is (FileStamp).
class CheckCache {
public:
    /// Partitions with less log than `leastBytes` are not worth the memory.
    explicit CheckCache(std::uint64_t leastBytes = std::uint64_t{32} << 10)
        : leastBytes_(leastBytes)
    {
    }

    /// For the RunContext of all work on the same files.
    const std::shared_ptr<SegmentSummaries>& summaries() const { return summaries_; }

    /// Calls `read`, unless an earlier walk can be replayed into `context`.
    Result<CheckScanned> walk(CheckContext& context, const CheckOptions& options,
                              const std::function<Result<CheckScanned>()>& read);
    /// Calls `predict`, unless its result is known or another thread is about to have it. Errors are not kept.
    Result<StartHandle> start(const PartitionDir& partition, const StartOptions& options, const RunContext& context,
                              const std::function<Result<StartHandle>(const StartOptions&)>& predict);
    /// How often `predict` was called.
    std::size_t predictions() const { return predictions_; }

    /// All predictions of this partition are kept, whatever its size, until the next call. Null: no partition.
    void focusOn(const PartitionDir* partition);

    /// Frees the results that a change has outdated. `dir` is a name in any of the log dirs.
    void forget(const std::string& dir);
    /// Keeps the summaries, which notice any change by themselves.
    void forgetResults();
    void clear();

private:
    struct Entry {
        std::size_t inputs = 0; // a hash
        WalkRecording recording = {};
        CheckScanned scanned = {};
        StartHandle start = {};
    };
    struct Known {
        std::vector<std::shared_ptr<const Entry>> entries = {};
        std::uint64_t generation = 0;
    };

    struct Focus;

    Known lookUp(const std::string& dir);
    void keep(const std::string& dir, std::uint64_t generation, Entry entry);

    std::uint64_t leastBytes_;
    const std::shared_ptr<SegmentSummaries> summaries_ =
        std::make_shared<SegmentSummaries>(SummaryLimits{.memoryBytes = std::uint64_t{96} << 20});
    std::mutex mutex_;
    std::map<std::string, std::vector<std::shared_ptr<const Entry>>> entries_;
    std::uint64_t generation_ = 0; // work that began before forget() is not kept
    std::size_t items_ = 0;
    std::shared_ptr<Focus> focus_;
    std::atomic<std::size_t> predictions_ = 0;
};

} // namespace core
