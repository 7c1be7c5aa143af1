#pragma once
// Rebuilds from the brokers' files what an emptied ZooKeeper must know, so that the same cluster can start again with
// its log directories as they are. This only writes the text of shell commands, and changes nothing.

#include "core/case/case.h"
#include "core/case/commands/command.h"

namespace core {

/// The two commands. Between them, the user can read the file that the first one writes.
struct ZooKeeperRebuild {
    std::vector<std::int32_t> nodes; // the brokers whose files it is made from
    std::string write;               // writes commands for zookeeper-shell.sh into a file
    Command load;                    // runs that file, unless ZooKeeper has any broker or topic
};

/// Whether the case is the stopped brokers of one cluster in ZooKeeper mode, and all are in view.
bool isStoppedZooKeeperCluster(const Case& kafkaCase);

/// Tells whether the server logs, settings or partitions of such a case show that its cluster has further brokers. A
/// rebuild would leave out their replicas.
bool showsFurtherBrokers(const Case& kafkaCase);

/// Scans all logs of such a case. Returns nothing if the files show that they do not have the whole cluster, or if they
/// contradict each other about a topic's ID.
std::optional<ZooKeeperRebuild> zooKeeperRebuildOf(const Case& kafkaCase, const RunContext& context);

} // namespace core
