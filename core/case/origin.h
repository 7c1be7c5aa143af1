#pragma once
// The origin of a broker is where its files came from: its host, its user and its paths there. The collector's manifest
// tells it, or else the settings and the server log do.

#include "core/case/case.h"
#include "core/case/commands/cluster_access.h"

namespace core {

/// Whatever is unknown is empty. The user and the paths go into commands, so one with a control character or a
/// backslash, which not every shell could be given safely, counts as unknown. All paths are absolute.
struct Origin {
    std::optional<std::int32_t> nodeId = {}; // also if meta.properties is lost
    std::string host = {};                   // not escaped
    std::string address = {};                // HOST:PORT of its first advertised listener
    std::string user = {};                   // a name, or a numeric ID
    std::string settingsPath = {};
    std::string logsPath = {}; // the folder of server.log
    bool hasNoLogs = false;    // the collector was told that there is no such folder

    std::vector<std::string> logDirs = {};                // all of the broker, even those that were not sent
    std::map<std::size_t, std::string> pathOfLogDir = {}; // by index in Case::logDirs()

    std::string group = {}; // the numeric ID of the files' group
    bool inContainer = false;
    std::string kafkaTopicsTool = {}; // as in the manifest
    bool hasProgram = false;          // Seglens is in its work folder already (origin_commands.h)

    /// Set by originsOf() if the case has this broker's files twice: the index of the copy that stands for both.
    std::optional<std::size_t> sameHostAs = {};
    ClusterAccess access = {};

    bool isKnown() const { return !pathOfLogDir.empty(); }
};

Origin originOf(const Case& subject, const Broker& broker);

/// The same for a node of which the case has only settings or server logs.
Origin originOfNode(const Case& subject, std::optional<std::int32_t> nodeId);

/// Returns a setting of this node from its server.properties, or else from its server log. Empty if it is not set.
std::string settingOfNode(const Case& subject, std::optional<std::int32_t> nodeId, const std::string& name);

/// Returns the name under which steps are grouped: "kafka-2", or "vm (broker 2)" or "broker 2" where the host's name
/// does not tell the broker from the others. Empty for the only broker if its host is unknown.
std::string hostLabelOf(std::span<const Origin> origins, std::size_t broker);

/// Names several, because any one broker may be stopped when the command runs.
std::string bootstrapServersOf(std::span<const Origin> origins);

/// Returns what Kafka's tools need for the cluster of this case.
ClusterAccess clusterAccessOf(const Case& subject);

/// Returns the origin of each of Case::brokers().
std::vector<Origin> originsOf(const Case& subject);

} // namespace core
