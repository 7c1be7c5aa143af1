// meta.properties has the node ID, the cluster ID and, since Kafka 3.7, a directory ID. The controller assigns each
// replica to a directory ID. With a new one, the broker's partitions have no leader until its second start, so the old
// one is worth finding: it is the one of the broker's registration that no other log dir has.

#include "core/remedy/steps/rules/identity_steps.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/base/plain_id.h"
#include "core/base/release_rules.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

namespace {

std::string storedMetaProperty(const Directory& logDir, const std::string& key)
{
    const auto root = readRoot(logDir);
    const std::string* const value = root && root.value()->meta ? root.value()->meta->find(key) : nullptr;
    return value != nullptr ? *value : std::string();
}

std::vector<const LogDigest*> logsNewestFirst(const Case& subject)
{
    std::vector<const LogDigest*> logs;
    for (const LogDigest& log : subject.evidence().logs) {
        logs.push_back(&log);
    }
    std::ranges::stable_sort(logs, std::greater<>(), [](const LogDigest* log) { return log->end.time; });
    return logs;
}

/// The node's last good run tells best. Otherwise it is the ID on which all other log dirs agree.
std::string formerClusterId(const Case& subject, std::int32_t node)
{
    for (const LogDigest* const log : logsNewestFirst(subject)) {
        if (log->nodeId == node && !log->identity.clusterId.empty()) {
            return log->identity.clusterId;
        }
    }

    std::set<std::string> ids;
    for (const Broker& broker : subject.brokers()) {
        ids.insert(broker.clusterId);
    }
    ids.erase("");
    return ids.size() == 1 ? *ids.begin() : std::string();
}

std::vector<std::string> registeredDirectoryIds(const Case& subject, const Broker& own, std::int32_t node,
                                                const std::string& clusterId)
{
    for (const Broker& broker : subject.brokers()) {
        if (broker.cluster == nullptr || (&broker != &own && broker.clusterId != clusterId)) {
            continue;
        }
        const QuorumFacts& quorum = broker.cluster->quorum;
        if (quorum.brokers.contains(node)) {
            return quorum.brokers.at(node).logDirs;
        }
        if (quorum.voters.contains(node)) {
            return {quorum.voters.at(node)};
        }
    }
    for (const LogDigest* const log : logsNewestFirst(subject)) {
        const LoggedIdentity& logged = log->identity;
        if (logged.announcedClusterId == clusterId && logged.directoryIds.contains(node)) {
            return logged.directoryIds.at(node);
        }
    }
    return {};
}

std::string formerDirectoryId(const Case& subject, const Broker& broker, const Origin& origin,
                              const std::string& clusterId)
{
    // A separate metadata.log.dir is not registered, and must not get the ID of a disk that was not sent.
    std::vector<std::string> ids = registeredDirectoryIds(subject, broker, *origin.nodeId, clusterId);
    if (ids.size() < origin.logDirs.size()) {
        return {};
    }
    for (const CaseLogDir& logDir : subject.logDirs()) {
        std::erase(ids, storedMetaProperty(*logDir.directory, "directory.id"));
    }
    return ids.size() == 1 && isPlainId(ids.front()) ? ids.front() : std::string();
}

Action writeMetaPropertiesStep(const CaseFacts& ofCase, const Finding& fix)
{
    const std::vector<std::string> lines = linesOfLostMetaProperties(ofCase.subject(), fix);
    const Text text = sentence(TR("Write meta.properties again. First confirm that the node's own volume is "
                                  "mounted. Never reformat a log directory that contains data."));
    const bool lacksDirectoryId = lines.front() == "version=1" && !lines.back().starts_with("directory.id=") &&
                                  rulesOf(ofCase.subject().brokerOf(fix.logDir).settings.release).directoryIds;
    std::vector<Meaning> caveats;
    if (lacksDirectoryId) {
        caveats = {caveat::Quoted{sentence(TR("The old directory.id is unknown, so the partitions may "
                                              "have no leader until the broker's second startup."))}};
    }

    // A file that is there after all, as when the right volume has been mounted meanwhile, is kept.
    const CommandWords file = word::path(joinPath(ofCase.commands().pathOfLogDir(fix.logDir), kMetaPropertiesFile));
    return withCommand({.advice = text, .caveats = caveats, .changesLogDir = true},
                       Command(R"(grep -qs ^version= %1 || printf '%s\n' %2 > %1)", {file, word::values(lines)}));
}

/// Returns the command that formats the node of an empty log directory as a new one. Empty if the case shows that the
/// node has run before, or has the files of other nodes, whose check gives its own command.
Command commandToFormatNewNode(const Case& subject, const Finding& finding)
{
    const auto hasRun = [](const LogDigest& log) { return !log.readyTimes.empty(); };
    if (!isAmong(finding.id, kEmptyLogDir) || subject.hasData() || subject.evidence().hosts.size() != 1 ||
        std::ranges::any_of(subject.evidence().logs, hasRun)) {
        return {};
    }
    const auto setting = [&](const char* name) {
        return settingOfNode(subject, subject.evidence().hosts.front().nodeId, name);
    };
    const std::string roles = setting("process.roles");
    if (roles.empty()) { // ZooKeeper mode has no format tool
        return {};
    }

    // Only the single controller of a cluster may choose the ID. Any other node would found a cluster of its own.
    const std::string voters = setting("controller.quorum.voters");
    const std::string bootstrap = setting("controller.quorum.bootstrap.servers");
    const bool isController = roles.find("controller") != std::string::npos;
    const std::string ownAddresses = setting("listeners") + ',' + setting("advertised.listeners") + ',';
    const bool bootstrapsFromItself = ownAddresses.find("//" + bootstrap + ',') != std::string::npos;
    const bool isOnlyController = isController && (piecesOf(voters, ",").size() == 1 || bootstrapsFromItself);

    Command command("kafka-storage.sh format");
    command.add(isOnlyController ? "--cluster-id=\"$(kafka-storage.sh random-uuid)\"" : "--cluster-id=CLUSTER_ID");
    command.add("--config SERVER_PROPERTIES");
    if (isController && voters.empty()) {
        command.add(isOnlyController ? "--standalone" : "--no-initial-controllers");
    }
    return command;
}

} // namespace

bool isMetaPropertiesLost(const Case& subject, const Finding& finding)
{
    // What is left of a file may contradict the logs, and is not overwritten.
    const auto isLeft = [&](const char* key) {
        return !storedMetaProperty(*subject.logDirs()[finding.logDir].directory, key).empty();
    };
    return isAmong(finding.id, kLostMetaProperties) && isProblem(finding) &&
           std::ranges::none_of(std::array{"version", "cluster.id", "directory.id", "node.id", "broker.id"}, isLeft);
}

std::vector<std::string> linesOfLostMetaProperties(const Case& subject, const Finding& finding)
{
    if (!isMetaPropertiesLost(subject, finding)) {
        return {};
    }

    const Broker& broker = subject.brokerOf(finding.logDir);
    const Origin origin = originOf(subject, broker);
    const std::string clusterId = origin.nodeId ? formerClusterId(subject, *origin.nodeId) : std::string();
    if (!isPlainId(clusterId)) {
        return {};
    }

    const LogStory* const story = subject.evidence().storyOf(origin.nodeId, subject.brokers().size() == 1);
    if (!broker.kraft && settingOfNode(subject, origin.nodeId, "process.roles").empty()) {
        if (story == nullptr || !story->usesZooKeeper) {
            return {};
        }
        return {"version=0", fmt::format("broker.id={}", *origin.nodeId), "cluster.id=" + clusterId};
    }

    std::vector<std::string> lines{"version=1", fmt::format("node.id={}", *origin.nodeId), "cluster.id=" + clusterId};
    if (const std::string id = formerDirectoryId(subject, broker, origin, clusterId); !id.empty()) {
        lines.push_back("directory.id=" + id);
    }
    return lines;
}

Actions give::writeMetaProperties(const IncidentFacts& incident)
{
    Actions steps;
    for (const Finding* const fix : incident.fixes()) {
        steps.push_back(writeMetaPropertiesStep(incident.ofCase(), *fix));
    }
    return steps;
}

Actions give::makeIdentityReadable(const IncidentFacts& /*incident*/)
{
    return {Action{.advice = sentence(TR("Make meta.properties readable for the broker's user, and run "
                                         "Seglens as that user. The file may be intact.")),
                   .changesLogDir = true}};
}

Actions give::findIdentity(const IncidentFacts& /*incident*/)
{
    const Text find =
        sentence(TR("Find the cluster.id in another meta.properties of this cluster, or in an old server log. A "
                    "cluster with only this log directory can take a new one from kafka-storage.sh random-uuid."));
    const Text write =
        sentence(TR("Write version=1, the node.id of this node's settings and that cluster.id into "
                    "meta.properties, each on its own line. Never reformat a log directory that contains data."));
    const Text restart = sentence(TR("The partitions may have no leader until the second startup."));
    const Text mounted =
        sentence(TR("First confirm that the node's own volume is mounted, and that no backup has the file."));
    return {Action{.advice = find, .caveats = {caveat::Quoted{mounted}}},
            Action{.advice = write, .caveats = {caveat::Quoted{restart}}, .changesLogDir = true}};
}

Actions give::formatOfNewNode(const IncidentFacts& incident)
{
    const Command command = commandToFormatNewNode(incident.ofCase().subject(), incident.fix());
    const char* const text =
        !command.has("CLUSTER_ID")
            ? TR("Only if this is a new cluster that has never held data, format the node as its user. "
                 "It can then start. SERVER_PROPERTIES is its server.properties.")
            : TR("Only if this is a new node that has never held data, format it as its user. It "
                 "can then start. CLUSTER_ID is in the other nodes' meta.properties, and "
                 "SERVER_PROPERTIES is its own server.properties.");
    return command.empty() ? Actions() : Actions{withCommand({.advice = sentence(text)}, command)};
}

} // namespace core
