#pragma once
// The calls of Kafka's tools that prepare a running new cluster for old partitions (adoption.md, section 2). Each
// function returns one line that runs in a POSIX shell as it is, once the user has filled in HOST:PORT.

#include "core/case/commands/command.h"
#include "core/diagnosis/adoption/adoption.h"

namespace core {

/// A selection from Adoption::partitions.
using AdoptedPartitions = std::vector<const AdoptedPartition*>;

/// Returns how many replicas the partition has in the new cluster, or will get from createTopicsCommand().
std::size_t replicaCountOf(const AdoptedPartition& partition, const Adoption& adoption);

/// Creates the topics of the `missing` partitions, or adds partitions to the topics that exist.
std::string createTopicsCommand(const AdoptedPartitions& missing, const Adoption& adoption);
/// Turns off the retention of these partitions' topics, which would otherwise delete the old records.
std::string keepRecordsCommand(const AdoptedPartitions& partitions);
/// Raises the leader epochs of these partitions' topics by one, with an election. The caller passes only
/// partitions with two replicas or more; the command skips any other.
std::string raiseEpochsCommand(const AdoptedPartitions& partitions);
/// Makes the cluster give out producer IDs until it is past `highestOldId`, so that no new producer gets an old one.
std::string skipProducerIdsCommand(std::int64_t highestOldId);
/// Commits the current offsets of these groups again, which replaces the old topic IDs in their commits.
Command commitAgainCommand(const std::set<std::string>& groups);

} // namespace core
