// A node refuses to start if its configured node ID or cluster ID differs from the one in meta.properties. Kafka's
// error names the stored ID, so this file parses it from the line and words a fix that sets this very value. The fix
// never changes meta.properties, which would cost the broker its partitions.
//
// A LogMatch is all occurrences of one known message in a server log. `last.text` is its latest line, and `last.cause`
// the innermost exception of that line's stack trace.

#include "core/diagnosis/brokers/stored_identity.h"

#include <algorithm>
#include <cctype>
#include <charconv>

#include "core/diagnosis/catalogue/node_id_settings.h"

namespace core {

namespace {

constexpr std::size_t kClusterIdLength = 22;

/// Returns the ID that follows `words` in the line, or an empty view.
std::string_view idAfter(std::string_view line, std::string_view words)
{
    const std::size_t at = line.find(words);
    if (at == std::string_view::npos) {
        return {};
    }
    const std::string_view rest = line.substr(at + words.size());
    const auto isOfId = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-' || c == '_'; };
    return rest.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(rest, isOfId) - rest.begin()));
}

/// Says where the deployment takes the cluster ID from. The path of the log dir in the line tells the deployment.
Text placeOfClusterId(std::string_view line)
{
    // Strimzi's directory is "kafka-log" and the node ID. Others are named alike, such as Kafka's /tmp/kafka-logs.
    const std::string_view nodeId = idAfter(line, "/kafka-log");
    if (!nodeId.empty() && nodeId.find_first_not_of("0123456789") == std::string_view::npos) {
        return sentence(
            TR("status.clusterId of Strimzi's Kafka and KafkaNodePool resources (pause their reconciliation first)"));
    }
    if (line.find("/bitnami/") != std::string_view::npos) {
        return sentence(TR("KAFKA_KRAFT_CLUSTER_ID or the Helm chart's Kubernetes Secret"));
    }
    return sentence(TR("the container's CLUSTER_ID, or --cluster-id of kafka-storage.sh format"));
}

Text fixWithStoredClusterId(std::string_view line)
{
    // The format tool compares with the ID that it was given. The server has none, and compares its log dirs with each
    // other, which no setting changes.
    const bool isFromServer = line.find("Exiting Kafka") != std::string_view::npos;
    const std::string_view stored = idAfter(line, ", but read ");
    const bool isAboutClusterId = line.find("Invalid cluster.id") != std::string_view::npos;
    if (isFromServer || !isAboutClusterId || stored.size() != kClusterIdLength) {
        return {};
    }
    return sentence(TR("Set this volume's cluster ID %1 in %2. Do not edit or delete meta.properties: a broker "
                       "can delete partitions that are unknown to its cluster."),
                    {arg::name(std::string(stored)), placeOfClusterId(line)});
}

/// The words differ by Kafka version.
std::optional<std::int32_t> storedNodeIdIn(std::string_view line)
{
    for (const char* const words :
         {"Stored node id ", "stored broker.id Some(", "stored broker.id ", "stored brokerId "}) {
        const std::string_view digits = idAfter(line, words);
        std::int32_t node = 0;
        if (std::from_chars(digits.data(), digits.data() + digits.size(), node).ec == std::errc()) {
            return node;
        }
    }
    return std::nullopt;
}

Text fixWithStoredNodeId(std::string_view line, const Broker* broker)
{
    const std::optional<std::int32_t> node = storedNodeIdIn(line);
    if (!node) {
        return {};
    }

    // Kafka 3.7 and later log the same words in both modes, and accept node.id in both. An ID from the generated range
    // most likely comes from ZooKeeper mode.
    const bool hasNewWords = line.find("Stored node id ") != std::string_view::npos;
    // The files show whether the node uses KRaft, provided that they are those of the node in the line.
    const bool knowsMode = broker != nullptr && broker->nodeId == node;
    const bool kraft = knowsMode ? broker->kraft : hasNewWords && *node <= kHighestConfigurableBrokerId;
    return sentence(TR("Mount this broker's own volume. If no other broker has the stored ID, set %1 instead. Do not "
                       "delete meta.properties: under a new ID the broker does not serve these partitions."),
                    {nodeIdSettings(*node, kraft)});
}

} // namespace

Text fixWithStoredId(const LogMatch& match, const Broker* broker)
{
    const std::string line = match.last.text + ' ' + match.last.cause;
    if (match.message == &logMessage("identity-mismatch")) {
        return fixWithStoredClusterId(line);
    }
    if (match.message == &logMessage("broker-id-changed")) {
        return fixWithStoredNodeId(line, broker);
    }
    return {};
}

} // namespace core
