#include "core/diagnosis/brokers/node_roles.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/settings/broker_settings.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

bool hasLoadedLogs(const Case& subject, const Broker& broker)
{
    const auto hasTraces = [](const std::shared_ptr<const Directory>& logDir) {
        if (entryOrNone(*logDir, kRecoveryPointFile)) {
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

bool showsKraftOrMigration(const Case& subject)
{
    // A broker in ZooKeeper mode needs the controllers' address to be migrated, and then gets a metadata log.
    const auto namesControllers = [](const std::map<std::string, std::string>& values) {
        const auto isSet = [&values](const char* name) {
            return values.contains(name) && !bareValue(values.at(name)).empty();
        };
        return isSet("controller.quorum.voters") || isSet("controller.quorum.bootstrap.servers");
    };
    const auto hasMetadataLog = [](const CaseLogDir& logDir) {
        return static_cast<bool>(logDir.directory->names(kClusterMetadataDir));
    };
    return std::ranges::any_of(subject.brokers(), &Broker::kraft) ||
           std::ranges::any_of(subject.logDirs(), hasMetadataLog) ||
           std::ranges::any_of(subject.evidence().stories, namesControllers, &LogStory::printed) ||
           std::ranges::any_of(subject.evidence().settings, namesControllers, &SettingsFile::properties);
}

} // namespace core
