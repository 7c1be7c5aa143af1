#pragma once
// Joins the follow-ups of all hosts. It drops the losses that another host's replica makes good, and adds those of a
// broker whose files are older than its last run (core/diagnosis/follow_up/older_files.h), which no host can tell
// alone.

#include "core/cluster/gather_replicas.h"

namespace core {

class MergedFollowUps {
public:
    explicit MergedFollowUps(const HostedLogDirs& logDirs)
        : logDirs_(logDirs)
    {
    }

    /// FollowUp::logDir is the host from here on.
    void addHost(FollowUps ofHost, std::size_t host, const std::string& hostName);
    /// Call it after all hosts were added.
    /// `reached` is how far a group has come in it, and `earlierLosses` are those that only earlier results show.
    void addPartition(const GatheredPartition& partition, Offset reached, std::vector<FollowUp> earlierLosses);
    /// Null without any follow-up or repair.
    std::shared_ptr<const FollowUps> finish() &&;

private:
    void holdAgainstPeers(FollowUp& followUp, const GatheredPartition& partition, bool haveAllLostEnd) const;
    bool runsWithoutPeers(const GatheredPartition& partition) const;
    bool hasOlderFiles(std::size_t logDir) const;

    const HostedLogDirs& logDirs_;
    std::map<std::string, std::vector<FollowUp>> byPartition_;
    std::vector<PastRepair> repairs_;

    // By the log dir of a broker that is down:
    std::map<std::size_t, std::vector<FollowUp>> ifFilesAreOlder_;
    std::map<std::size_t, PartitionNames> behindInOwnEpoch_; // as is every follower that has stopped
    std::set<std::size_t> startedSince_;                     // its result is outdated, and not its files
};

} // namespace core
