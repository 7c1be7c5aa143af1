#include "core/health/node_roles.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/payload/cluster_state.h"

namespace core {

bool hasLoadedLogs(const Case& subject, const Broker& broker)
{
    const auto hasTraces = [](const std::shared_ptr<const Directory>& logDir) {
        const Result<std::optional<DirEntry>> checkpoint = logDir->find(kRecoveryPointFile);
        if (checkpoint && checkpoint.value()) {
            return true;
        }
        const Result<LogDirListing> listing = listLogDir(*logDir);
        const auto isOfTopic = [](const std::string& dir) { return dir != kClusterMetadataDir; };
        return listing && std::ranges::any_of(listing.value().partitionDirs, isOfTopic);
    };
    return std::ranges::any_of(subject.directoriesOf(broker.logDirs), hasTraces);
}

bool isDedicatedController(const Case& subject, const Broker& node)
{
    if (!node.kraft || !node.nodeId || hasLoadedLogs(subject, node)) {
        return false;
    }
    if (const auto roles = node.settings.given.find("process.roles"); roles != node.settings.given.end()) {
        return roles->second.find("broker") == std::string::npos;
    }
    if (node.cluster == nullptr) {
        return false;
    }

    // Until some broker has registered, a node with both roles looks the same.
    const QuorumFacts& quorum = node.cluster->quorum;
    const bool isController = quorum.voters.contains(*node.nodeId) || quorum.controllers.contains(*node.nodeId);
    return isController && !quorum.brokers.empty() && !quorum.brokers.contains(*node.nodeId);
}

} // namespace core
