#pragma once
// How far tiered storage has uploaded each partition, according to __remote_log_metadata.

#include <map>
#include <mutex>
#include <set>

#include "core/storage/segment/partition.h"

namespace core {

/// The leader epochs of a partition's finished uploads, each with its lowest offset.
struct UploadedEpochs {
    std::map<std::int32_t, Offset> starts = {};
    Offset end = {}; // after the highest uploaded offset

    /// The offsets of one leader epoch in one remote segment.
    struct Part {
        std::int32_t epoch = 0;
        Offset from = {};
        Offset to = {};
    };
    std::multimap<std::string, Part> stored = {}; // by remote segment id, without the deleted segments
};

/// Reads the topic once, on the first question. Thread-safe.
class RemoteUploads {
public:
    /// `partitions`: how many the topic has; 0 if that is unknown.
    explicit RemoteUploads(std::vector<std::shared_ptr<const Directory>> logDirs, std::size_t partitions = 0)
        : logDirs_(std::move(logDirs))
        , partitions_(partitions)
    {
    }

    /// The highest uploaded offset; -1 if no upload has finished. Nothing if these log dirs hold no readable record of
    /// the partition's uploads.
    std::optional<Offset> uploadedOffset(const PartitionDir& partition, const RunContext& context);

    /// The offset below which the partition's remote segments have been deleted again; 0 if none is known to be.
    Offset deletedBelow(const PartitionDir& partition, const RunContext& context);

    /// Whether every partition of the topic was read, so that no record means no upload.
    bool isComplete(const RunContext& context);

    /// What the partition's remote segments hold. This reads the topic again for each partition that is asked about.
    std::vector<UploadedEpochs::Part> storedParts(const PartitionDir& partition, const RunContext& context);

    using ByPartition = std::map<std::pair<std::string, std::int64_t>, Offset>; // by topic id and partition

private:
    void read(const std::shared_ptr<const Directory>& logDir, const RunContext& context);
    void readAll(const RunContext& context);

    std::mutex mutex_;
    std::vector<std::shared_ptr<const Directory>> logDirs_;
    bool isRead_ = false;
    std::size_t partitions_;
    std::set<std::string> read_; // the partitions of the topic
    ByPartition uploaded_;
    ByPartition deletedBelow_;
    std::map<ByPartition::key_type, std::vector<UploadedEpochs::Part>> stored_;
};

/// Empty if this log dir has no readable record of such an upload.
UploadedEpochs uploadedEpochs(const std::shared_ptr<const Directory>& logDir, const PartitionDir& partition,
                              const RunContext& context);

} // namespace core
