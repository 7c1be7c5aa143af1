#include "core/case/broker_disks.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/start/start_identity.h"

namespace core {

namespace {

bool hasQuorumStateIn(const Directory& logDir)
{
    const auto file = logDir.find(joinPath(kClusterMetadataDir, kQuorumStateFile));
    return file && file.value();
}

/// Nothing unless its server.properties lists each of the given log dirs, which a sample file does not.
std::optional<std::size_t> unseenBySettings(const Case& subject, const Broker& broker)
{
    const SettingsFile* const file = subject.evidence().propertiesOf(broker.nodeId, subject.brokers().size() == 1);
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

/// The IDs of the log dirs with which the broker last registered, without those that have failed since.
std::set<std::string> registeredDirectoryIds(const ClusterState& cluster, std::int32_t node)
{
    const auto own = cluster.quorum.brokers.find(node);
    if (own == cluster.quorum.brokers.end()) {
        return {};
    }
    return {own->second.logDirs.begin(), own->second.logDirs.end()};
}

std::size_t commonPrefixOf(std::string_view a, std::string_view b)
{
    return static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
}

/// 0: no log dir of the case has a name like the folder's. Otherwise it is higher the closer it is to the broker's.
std::size_t closenessOf(const Case& subject, const Broker& broker, const std::string& folder)
{
    const std::string name = folderNameOf(folder);
    const auto isAlike = [&name](const CaseLogDir& each) {
        const std::string other = folderNameOf(each.directory->displayPath(""));
        return 2 * commonPrefixOf(name, other) >= std::max(name.size(), other.size());
    };
    if (std::ranges::none_of(subject.logDirs(), isAlike)) {
        return 0;
    }
    std::size_t common = 0;
    for (const std::size_t i : broker.logDirs) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        common = std::max(
            {common, commonPrefixOf(folder, logDir.path), commonPrefixOf(folder, logDir.directory->displayPath(""))});
    }
    return common + 1;
}

/// ZooKeeper keeps no list of a broker's log dirs. A described replica that is in none of them shows that it has one
/// more, unless the empty folder can as well be the only log dir of a broker that is not in the case.
bool lacksDescribedReplica(const Case& subject, const Broker& broker)
{
    const auto isWhole = [&subject](const Broker& each) {
        return each.rootFiles && each.nodeId && !subject.logDirs()[each.logDirs.front()].onlyDirs();
    };
    const auto isUnseen = [&subject](std::int32_t node) {
        return std::ranges::count(subject.brokers(), std::optional(node), &Broker::nodeId) == 0;
    };
    const bool alone = std::ranges::count_if(subject.brokers(), isWhole) == 1;
    bool lacks = false;
    for (const auto& described : subject.evidence().partitions) {
        const auto hasIt = [&](std::size_t i) {
            const auto entry = subject.logDirs()[i].directory->find(described.first);
            return !entry || entry.value();
        };
        if (!isWhole(broker) || (!alone && std::ranges::any_of(described.second.replicas, isUnseen))) {
            return false;
        }
        lacks = lacks || (described.second.hasReplica(*broker.nodeId) && std::ranges::none_of(broker.logDirs, hasIt));
    }
    return lacks;
}

} // namespace

BrokerDisks disksOf(const Case& subject, const Broker& broker, const ClusterState* cluster)
{
    std::set<std::string> gone = cluster != nullptr && broker.nodeId ? registeredDirectoryIds(*cluster, *broker.nodeId)
                                                                     : std::set<std::string>();
    const bool registered = !gone.empty();
    BrokerDisks disks;
    std::size_t unidentified = 0;
    bool anyHasRun = false;
    for (const std::size_t i : broker.logDirs) {
        const Directory& logDir = *subject.logDirs()[i].directory;
        const StartIdentity identity = identityOf(logDir, broker.settings.release);
        // A metadata.log.dir has no checkpoints, and the broker does not register it.
        const bool isForMetadata = !identity.recoveryPoints && hasQuorumStateIn(logDir);
        anyHasRun = anyHasRun || identity.recoveryPoints;
        if (!identity.directoryId.empty()) {
            disks.byDirectoryId.emplace(identity.directoryId, i);
        }
        if (gone.erase(identity.directoryId) > 0 || isForMetadata) {
            continue;
        }
        const bool isNew = registered ? !identity.directoryId.empty() : identity.kraft && !identity.recoveryPoints;
        if (isNew && !broker.running) {
            disks.formatted.push_back(i);
        } else {
            ++unidentified;
        }
    }
    if (!registered && !anyHasRun) { // a copy of some root files looks the same
        disks.formatted.clear();
    }
    disks.unseen = unseenBySettings(subject, broker);
    if (!disks.unseen && registered) {
        disks.unseen = gone.size() - std::min(gone.size(), disks.formatted.size() + unidentified);
    }
    return disks;
}

std::multiset<std::string> logDirNamesIn(const std::map<std::string, std::string>& settings)
{
    std::multiset<std::string> names;
    if (const auto listed = settings.find("log.dirs"); listed != settings.end()) {
        for (const std::string_view path : piecesOf(listed->second, ",")) {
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

void Case::assignEmptyDirs()
{
    if (emptyDirs_.empty()) {
        return;
    }
    std::map<Broker*, std::size_t> lacking; // how many disks
    for (Broker& broker : brokers_) {
        if (broker.inView && !broker.running && (broker.kraft || lacksDescribedReplica(*this, broker))) {
            lacking[&broker] = disksOf(*this, broker, broker.cluster.get()).unseen.value_or(broker.kraft ? 0 : 1);
        }
    }
    for (const std::string& folder : std::exchange(emptyDirs_, {})) {
        Broker* owner = nullptr;
        std::size_t closest = 0;
        for (const auto& [broker, disks] : lacking) {
            const std::size_t closeness = broker->emptyDisks.size() < disks ? closenessOf(*this, *broker, folder) : 0;
            owner = closeness > closest ? broker : owner;
            closest = std::max(closest, closeness);
        }
        (owner != nullptr ? owner->emptyDisks : emptyDirs_).push_back(folder);
    }
}

} // namespace core
