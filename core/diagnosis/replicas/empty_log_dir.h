#pragma once
// The finding about a broker whose log dir is empty, as when its volume is not mounted or its disk was replaced. The
// check of a case (missing_log_dirs.h) and the merge of results both make it.

#include "core/case/commands/command.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

/// Makes the finding that `folder` is empty, and would be the log dir of a broker with this many replicas. `clusterId`
/// is what the folder must be formatted with, and is empty for a ZooKeeper broker. The caller escapes both names.
Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas);

/// Returns the file of such a finding: the way to `folder` from the log dir that the finding belongs to. Both are
/// display paths, and may be on different hosts. The result is escaped.
std::string fileOfEmptyFolder(const std::string& folder, const std::string& logDir);

/// Adds to such a finding what the cluster metadata says: how the log dir must be formatted, and which topics a start
/// of `node` would erase. Returns it unchanged if `cluster` is null, or for a ZooKeeper broker.
Finding withEmptyStart(Finding finding, std::int32_t node, const ClusterState* cluster);

/// The empty log dir of a ZooKeeper broker. Neither text is escaped.
struct EmptyZooKeeperDir {
    std::int32_t node = 0;
    std::string clusterId; // empty if the other brokers store none, as before Kafka 2.4
    std::string path;      // as a command names it
};

/// Does for a ZooKeeper broker what withEmptyStart() does for a KRaft node. If a partition waits for this very broker,
/// starting the others first gives it no leader, so the finding then leads to a restore instead.
Finding withEmptyZooKeeperStart(Finding finding, const EmptyZooKeeperDir& dir, const ClusterState& assignments);

/// Tells whether the partition waits for this node and elects it whatever its log has, and has other replicas that
/// would then truncate. Only this certain case counts. With several candidates, the empty node may still win, but that
/// depends on the order in which the brokers stop and start, and the finding does not claim a loss.
bool erasesOtherReplicas(const ClusterPartition& state, std::int32_t node);

/// Tells whether the voters are listed in the metadata log. A new disk is then formatted with --no-initial-controllers.
bool hasDynamicQuorum(const ClusterState& cluster);

/// ZooKeeper mode has no format tool. The broker writes meta.properties at its first start, which must not come before
/// the restore. The command keeps a file that is there after all, as when the volume has been mounted meanwhile.
Command commandToCreateMetaProperties(const EmptyZooKeeperDir& dir);

} // namespace core
