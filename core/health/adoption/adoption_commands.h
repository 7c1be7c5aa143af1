#pragma once
// The commands of an adoption (adoption 2). Each runs in a POSIX shell as it is, with HOST:PORT filled in.

#include "core/health/adoption/adoption.h"

namespace core {

using AdoptedPartitions = std::vector<const AdoptedPartition*>;

/// The replicas that the partition has in the new cluster, or will get from createTopicsCommand().
std::size_t replicaCountOf(const AdoptedPartition& partition, const Adoption& adoption);

std::string createTopicsCommand(const AdoptedPartitions& missing, const Adoption& adoption);
std::string keepRecordsCommand(const AdoptedPartitions& partitions);
std::string raiseEpochsCommand(const AdoptedPartitions& partitions, std::int64_t elections);
std::string skipProducerIdsCommand(std::int64_t highestOldId);
std::string commitAgainCommand(const std::set<std::string>& groups);

/// The commands that name directories. Paths below `workingDir` are relative to it.
class AdoptionPaths {
public:
    AdoptionPaths(const Case& subject, std::vector<std::size_t> logDirs, std::string workingDir);

    /// "seglens VERB NEW... --adopt OLD..."
    std::string command(const char* verb, const std::vector<CaseInput>& old) const;
    /// A check of the old files by themselves.
    std::string checkOf(const std::vector<CaseInput>& old) const;

    struct Move {
        std::string command;
        std::string check; // of the new log dirs, adopting what was moved
    };
    /// Renames each log dir.
    Move moveLogDirs() const;
    /// Moves the old partitions into a directory beside their log dir.
    Move movePartitions(const Adoption& adoption) const;

    /// Not quoted.
    std::string shown(const Directory& directory, const std::string& dir = {}) const;
    /// A free path beside a log dir, quoted.
    std::string asideOf(std::size_t logDir) const;

private:
    std::string wordOf(const CaseInput& input) const;

    const Case& case_;
    std::vector<std::size_t> logDirs_;
    std::string workingDir_;
};

} // namespace core
