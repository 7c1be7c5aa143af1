// Counts the disks of a broker that are not in the case, and finds those that were replaced.
//
// Two sources list a broker's log dirs: log.dirs in its server.properties, by name, and since Kafka 3.7 its
// registration in the metadata, by directory ID. The settings are preferred for the count. Each given log dir is
//   - one that the broker registered, or its metadata.log.dir,
//   - newly formatted: it has an ID that was not registered, or, without a registration, no checkpoint yet,
//   - or unidentified, and then may be any of the registered ones.
// A log dir of a running broker is never taken for newly formatted. The broker uses it, so it counts as unidentified.

#include "core/case/broker_disks.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/broker/startup/start_identity.h"
#include "core/case/case_evidence.h"

namespace core {

namespace {

/// Returns how many more log dirs the broker's server.properties lists than were given. Returns nothing unless the file
/// lists each of the given ones, which a sample file does not.
std::optional<std::size_t> unseenBySettings(const Case& subject, const Broker& broker)
{
    // If the case has only this broker, a single server.properties is taken for its own even without a node ID.
    const SettingsFile* const file =
        subject.evidence().propertiesOf(broker.nodeId, /*alone=*/subject.brokers().size() == 1);
    if (file == nullptr) {
        return std::nullopt;
    }

    const std::multiset<std::string> listed = logDirNamesIn(file->properties);
    std::multiset<std::string> given;
    for (const std::shared_ptr<const Directory>& logDir : subject.directoriesOf(broker.logDirs)) {
        given.insert(folderNameOf(logDir->displayPath("")));
    }
    return std::ranges::includes(listed, given) ? std::optional(listed.size() - given.size()) : std::nullopt;
}

/// Returns the IDs of the log dirs with which the broker last registered, without those that have failed since.
std::set<std::string> registeredDirectoryIds(const Broker& broker, const ClusterState* cluster)
{
    if (cluster == nullptr || !broker.nodeId || !cluster->quorum.brokers.contains(*broker.nodeId)) {
        return {};
    }
    const auto& ids = cluster->quorum.brokers.at(*broker.nodeId).logDirs;
    return {ids.begin(), ids.end()};
}

/// Tells whether a log dir that is not among the registered ones was formatted after the broker last ran.
bool looksNewlyFormatted(const StartIdentity& identity, bool brokerRegisteredIds)
{
    if (brokerRegisteredIds) {
        return !identity.directoryId.empty();
    }
    // Formatting writes meta.properties, and only a running broker writes checkpoints.
    const bool hasRecoveryPointFile = identity.recoveryPoints;
    return identity.kraft && !hasRecoveryPointFile;
}

} // namespace

BrokerDisks disksOf(const Case& subject, const Broker& broker, const ClusterState* cluster)
{
    std::set<std::string> idsNotFound = registeredDirectoryIds(broker, cluster);
    const bool brokerRegisteredIds = !idsNotFound.empty();

    BrokerDisks disks;
    std::size_t unidentified = 0;
    bool anyHasCheckpoints = false;
    for (const std::size_t i : broker.logDirs) {
        const Directory& logDir = *subject.logDirs()[i].directory;
        const StartIdentity identity = identityOf(logDir, broker.settings.release);
        const bool hasRecoveryPointFile = identity.recoveryPoints;
        anyHasCheckpoints = anyHasCheckpoints || hasRecoveryPointFile;
        if (!identity.directoryId.empty()) {
            disks.byDirectoryId.emplace(identity.directoryId, i);
        }

        // A metadata.log.dir has no checkpoints, and the broker does not register it.
        const bool isForMetadata =
            !hasRecoveryPointFile && entryOrNone(logDir, joinPath(kClusterMetadataDir, kQuorumStateFile));
        const bool isRegistered = idsNotFound.erase(identity.directoryId) > 0;
        if (isRegistered || isForMetadata) {
            continue;
        }

        // Nothing can have been formatted after the last run of a broker that is running now.
        if (looksNewlyFormatted(identity, brokerRegisteredIds) && !broker.running) {
            disks.formatted.push_back(i);
        } else {
            ++unidentified;
        }
    }

    // Absent checkpoints only count beside a log dir that has some, since a copy of a few root files lacks them too.
    if (!brokerRegisteredIds && !anyHasCheckpoints) {
        disks.formatted.clear();
    }

    disks.unseen = unseenBySettings(subject, broker);
    if (!disks.unseen && brokerRegisteredIds) {
        // Each formatted or unidentified log dir accounts for one of the registered IDs that were not found.
        const std::size_t accountedFor = disks.formatted.size() + unidentified;
        disks.unseen = idsNotFound.size() - std::min(idsNotFound.size(), accountedFor);
    }
    return disks;
}

std::optional<std::int32_t> otherNodeOfHost(const Case& subject, std::size_t logDir)
{
    const Broker& broker = subject.brokerOf(logDir);
    const Host* const host = hostOfLogDir(subject.evidence().hosts, *subject.logDirs()[logDir].directory);

    // A running broker has accepted its log dirs, and nothing starts on those that a broker has left behind.
    const bool awaitsStart = !broker.running && !broker.successor;
    if (host == nullptr || host->settingsWithId.empty() || !broker.nodeId || !awaitsStart) {
        return std::nullopt;
    }
    return host->nodeId != *broker.nodeId ? std::optional(host->nodeId) : std::nullopt;
}

std::optional<std::int32_t> otherNodeOfHost(const Case& subject, const Broker& broker)
{
    std::set<std::optional<std::int32_t>> nodes;
    for (const std::size_t logDir : broker.logDirs) {
        nodes.insert(otherNodeOfHost(subject, logDir));
    }
    return nodes.size() == 1 ? *nodes.begin() : std::nullopt;
}

std::multiset<std::string> logDirNamesIn(const std::map<std::string, std::string>& settings)
{
    // log.dir and metadata.log.dir are not read. If a given log dir is named only there, unseenBySettings() returns
    // nothing, and the broker's registration gives the count.
    std::multiset<std::string> names;
    if (settings.contains("log.dirs")) {
        for (const std::string_view path : piecesOf(settings.at("log.dirs"), ",")) {
            names.insert(folderNameOf(withoutBlanks(path)));
        }
    }
    names.erase("");
    return names;
}

std::string folderNameOf(std::string_view path)
{
    path = path.substr(0, path.find_last_not_of('/') + 1);
    return std::string(path.substr(path.rfind('/') + 1));
}

} // namespace core
