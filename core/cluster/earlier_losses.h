#pragma once
// A start can lose records without any repair, and new records then take their offsets. No journal and no later result
// shows that. So the logs of earlier results are remembered, and held against the logs as they are now.

#include "core/cluster/cluster_report.h"
#include "core/cluster/merged_groups.h"

namespace core {

/// Results count only offsets, so the entry has up to that many records.
AffectedEntry entryOfGoneOffsets(const OffsetSet& offsets, StateAfter after);

class EarlierLosses {
public:
    /// Takes a partition of an earlier round, with the findings of its comparison.
    void rememberPartition(const GatheredPartition& partition, std::span<const Finding> findings);

    /// Ends that round. `time` is that of its last result.
    void rememberRound(const ClusterReport& report, const HostedLogDirs& logDirs, MergedGroups groups,
                       std::optional<TimestampMs> time);

    /// Returns what a partition of the newest round has lost since. The losses of several rounds can overlap.
    std::vector<FollowUp> lossesOf(const GatheredPartition& now, const MergedGroups& groupsNow) const;

    /// How far a replica had come.
    struct Log {
        std::string topicId = {};
        std::optional<std::int32_t> lastEpoch = {};
        Offset start = {};
        Offset end = {};
        Offset highWatermark = {};
        bool isWatermarkExact = false;           // only a clean shutdown checkpoints that
        std::optional<Offset> exportedFrom = {}; // its diverged end, which the steps have called a loss
        bool operator==(const Log&) const = default;
    };

    struct Partition {
        std::vector<Log> logs = {};
        bool wasOnNoHost = false;
        AffectedPartition announced = {};
        std::vector<FollowUp> followUps = {};
    };

private:
    struct Round {
        std::map<std::string, Partition> partitions = {};
        std::set<std::int32_t> nodesWithUnlistedLoss = {}; // their new disks lack partitions that no result names
        MergedGroups groups = {};
        std::optional<TimestampMs> time = {};
    };

    std::vector<Round> rounds_;
    Round unfinished_;
};

} // namespace core
