#pragma once
// Finds the hosts whose brokers have, or may have, deleted segments open (core/remedy/steps/disks/rescue_steps.h).

#include "core/cluster/hosted_log_dirs.h"
#include "core/remedy/steps/disks/rescue_steps.h"

namespace core {

class MergedRescues {
public:
    /// Takes a host's incidents before the comparison of the replicas can supersede them.
    void add(std::span<const HostIncident> incidents, std::size_t host);
    /// `merged` are the findings of the finished report.
    std::vector<Rescue> rescues(const HostedLogDirs& logDirs, std::span<const Finding> merged) const;

private:
    std::set<std::size_t> hostsThatSaw_;
    std::map<std::size_t, std::set<std::string>> partitionsLackingFiles_; // by host
};

} // namespace core
