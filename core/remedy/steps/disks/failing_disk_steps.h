#pragma once
// The steps that move a broker off a disk with read errors. They replace those of all other problems.

#include "core/diagnosis/catalogue/finding.h"
#include "core/remedy/steps/command_lines/cluster_hosts.h"
#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// A directory that must leave the disk.
struct DirToCopy {
    std::string from = {};
    std::string to = {};         // begins with a placeholder
    std::int64_t readErrors = 0; // 0 if it only shares the disk with one that has some
    std::int64_t unreadableBytes = 0;
    bool hasUnlistedDir = false; // then the file system itself is damaged

    /// Counts a finding with Trait::ReadError.
    void count(const Finding& finding);
};

/// Returns the placeholder for the copy with this index, of `count` in all.
std::string newDirPlaceholder(std::size_t index, std::size_t count);

/// What one broker has on failing disks.
struct FailingDisk {
    std::vector<DirToCopy> dirs = {};
    ClusterHost host = {}; // if it has an origin, the paths are that host's, and the origin has all log dirs
    std::optional<std::int32_t> node = {}; // tells the brokers of one result apart
    bool isOfBroker = true;                // false for files on which no broker starts, such as a fetched partition
    std::string backupWords = {};          // the option that says where the journal of the copy goes
};

/// For files at hand. `paths` and `options` are those of the case, with the copies in place of the originals.
Procedure leaveFailingDisks(std::span<const FailingDisk> disks, std::vector<StepBroker> places,
                            const std::vector<std::string>& paths, const std::string& options);
/// For the brokers' hosts. With `isOfCluster`, they end with results to merge.
Procedure leaveFailingDisksOnHosts(std::span<const FailingDisk> disks, std::vector<StepBroker> places,
                                   bool isOfCluster);

} // namespace core
