#include "core/case/origin.h"

#include <algorithm>
#include <cctype>
#include <fmt/format.h>
#include <set>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/local_origin.h"
#include "core/case/log_dir_use.h"
#include "core/case/settings/broker_settings.h"
#include "core/case/unsent_files.h"

namespace core {

namespace {

std::string ifFitForCommands(const std::string& text)
{
    constexpr std::size_t kLongestPath = 4096;
    return text.size() <= kLongestPath && escapeName(text) == text ? text : std::string();
}

std::string usableHostPath(std::string_view path)
{
    while (path.ends_with('/')) {
        path.remove_suffix(1);
    }
    return path.starts_with('/') ? ifFitForCommands(std::string(path)) : std::string();
}

void addLogDirOnHost(Origin& origin, std::string_view listed)
{
    const std::string path = usableHostPath(listed);
    if (!path.empty() && std::ranges::count(origin.logDirs, path) == 0) {
        origin.logDirs.push_back(path);
    }
}

void takeAdvertisedAddress(Origin& origin, std::string_view listeners)
{
    constexpr std::string_view kOfAddress = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-.:";
    for (const std::string_view listener : piecesOf(listeners, ",[] ")) {
        const std::size_t scheme = listener.find("://");
        if (scheme == std::string_view::npos || listener.starts_with("CONTROLLER")) {
            continue;
        }
        const std::string_view address = listener.substr(scheme + 3);
        const std::string_view host = address.substr(0, address.find(':'));
        if (host.empty() || host.starts_with('-') || address.find_first_not_of(kOfAddress) != std::string_view::npos) {
            continue;
        }

        origin.address = address;
        if (host != "localhost" && !host.starts_with("127.")) {
            origin.host = host;
        }
        return;
    }
}

std::string upperCaseListener(std::string_view text)
{
    std::string upper(text);
    std::ranges::transform(upper, upper.begin(), [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
    return upper;
}

/// Whether the first listener for clients uses SASL or TLS. A name that `protocolMap` lacks is that of a protocol.
bool isFirstListenerSecured(std::string_view listeners, std::string_view protocolMap)
{
    for (const std::string_view listener : piecesOf(listeners, ",[] ")) {
        const std::string name = upperCaseListener(listener.substr(0, listener.find("://")));
        if (name.starts_with("CONTROLLER")) {
            continue;
        }
        std::string protocol = name;
        for (const std::string_view entry : piecesOf(protocolMap, ",[] ")) {
            if (const std::string mapping = upperCaseListener(entry); mapping.starts_with(name + ':')) {
                protocol = mapping.substr(name.size() + 1);
            }
        }
        return protocol == "SSL" || protocol.starts_with("SASL_");
    }
    return false;
}

struct ListedOwner {
    std::string user = {};
    std::string group = {};
};

/// Older collectors do not name the user, but their file list has numeric owners. A mounted volume often belongs to
/// root, so a file that the broker keeps rewriting tells more than the log dir itself.
ListedOwner ownerInFileList(const CollectedLogDir& collected)
{
    constexpr std::size_t kOwnerColumn = 4;
    constexpr std::size_t kGroupColumn = 5;
    const std::string_view list = textOf(collected.fileList.bytes());
    for (const std::string& path : {joinPath(collected.pathOnHost, kHighWatermarkFile), collected.pathOnHost}) {
        const std::size_t end = list.find(' ' + path + '\n');
        if (end == std::string_view::npos) {
            continue;
        }
        const std::size_t start = list.rfind('\n', end) + 1; // 0 in the first line
        const std::vector<std::string_view> columns = piecesOf(list.substr(start, end - start), " ");
        if (columns.size() > kGroupColumn) {
            return {.user = ifFitForCommands(std::string(columns[kOwnerColumn])),
                    .group = ifFitForCommands(std::string(columns[kGroupColumn]))};
        }
    }
    return {};
}

/// Older collectors do not name the folder of the server logs either, but they pack the logs under their full paths.
std::string folderOfPackedLogs(const Case& subject, const CollectorManifest& manifest)
{
    const std::string top = manifest.folder.ends_with('/') ? manifest.folder : manifest.folder + '/';
    for (const LogDigest& log : subject.evidence().logs) {
        const std::string shown = joinPath(log.searched, log.source);
        for (const std::string& path : {shown, realPath(shown).value_or("")}) {
            if (path.starts_with(top) && lastName(path).starts_with("server.log")) {
                return parentPath(path.substr(top.size() - 1));
            }
        }
    }
    return {};
}

/// Older collectors do not say whether they ran in a container. Docker and Podman name its host after its ID.
bool isNamedLikeContainer(std::string_view host)
{
    constexpr std::size_t kDigitsOfShortId = 12;
    return host.size() == kDigitsOfShortId && host.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

/// `collected` is one of the host's log dirs, or null if they are empty.
void takeManifest(Origin& origin, const Case& subject, const CollectorManifest& manifest,
                  const CollectedLogDir* collected)
{
    if (!manifest.host.empty()) {
        origin.host = manifest.host;
    }
    origin.inContainer = manifest.inContainer.value_or(isNamedLikeContainer(manifest.host));
    origin.kafkaTopicsTool = usableHostPath(manifest.kafkaTopicsTool);

    const ListedOwner owner = collected != nullptr ? ownerInFileList(*collected) : ListedOwner();
    origin.user = manifest.user.empty() ? owner.user : ifFitForCommands(manifest.user);
    origin.group = owner.group;

    // Root also owns the files after a restore, or after one startup as root. Only a running broker shows its user.
    const bool isRoot = origin.user == "root" || origin.user == "0";
    if (isRoot && manifest.broker != CollectorManifest::BrokerState::Running) {
        origin.user.clear();
    }

    origin.settingsPath = usableHostPath(manifest.settingsPath);

    const bool recordsOrigin = !manifest.logDirs.empty();
    if (recordsOrigin) {
        origin.logsPath = usableHostPath(manifest.logsPath);
        origin.hasNoLogs = manifest.logsPath.empty();
        origin.logDirs.clear();
        for (const std::string& path : manifest.logDirs) {
            addLogDirOnHost(origin, path);
        }
        return;
    }

    origin.logsPath = usableHostPath(folderOfPackedLogs(subject, manifest));
}

/// A copy can have any name. Among several disks, only a name that fits one of them best tells which it is.
std::string configuredPathOfCopy(const Origin& origin, const Broker& broker, const CaseLogDir& copy)
{
    if (copy.isUnused()) {
        return usableHostPath(copy.use.path);
    }
    if (origin.logDirs.size() == 1 && broker.logDirs.size() == 1) {
        return origin.logDirs.front();
    }

    std::string best;
    std::ptrdiff_t bestFit = 0;
    for (const std::string& path : origin.logDirs) {
        const std::ptrdiff_t fit = equalLastNames(path, copy.directory->displayPath(""));
        if (fit > bestFit) {
            best = path;
            bestFit = fit;
        } else if (fit == bestFit) {
            best.clear();
        }
    }
    return best;
}

Origin originFromSettings(std::optional<std::int32_t> nodeId,
                          const std::function<std::string(const std::string&)>& settingOf)
{
    Origin origin{.nodeId = nodeId};
    takeAdvertisedAddress(origin, settingOf("advertised.listeners"));
    origin.access.isSecured = isFirstListenerSecured(settingOf("advertised.listeners") + ',' + settingOf("listeners"),
                                                     settingOf("listener.security.protocol.map"));
    origin.access.zooKeeper = ifFitForCommands(settingOf("zookeeper.connect"));

    std::string listed = settingOf("log.dirs");
    if (listed.empty()) {
        listed = settingOf("log.dir");
    }
    listed += ',' + settingOf("metadata.log.dir");
    for (const std::string_view path : piecesOf(listed, ",")) {
        addLogDirOnHost(origin, withoutBlanks(path));
    }
    return origin;
}

/// Brokers of different clusters can have the same node ID. The settings that came with the files then decide.
Origin originOfHost(const Case& subject, const Host& host)
{
    const std::vector<SettingsFile>& files = subject.evidence().settings;
    const auto own = std::ranges::find(files, host.settingsWithId, &SettingsFile::text);
    const bool isIdShared = std::ranges::count(files, std::optional(host.nodeId), &SettingsFile::nodeId) > 1;
    if (!isIdShared || host.settingsWithId.empty() || own == files.end()) {
        return originOfNode(subject, host.nodeId);
    }
    return originFromSettings(host.nodeId, [&own](const std::string& name) {
        return own->properties.contains(name) ? own->properties.at(name) : std::string();
    });
}

/// A disk that was cloned to another host has the same IDs too, but another host name.
bool areCopiesOfOneBroker(const Broker& one, const Origin& ofOne, const Broker& other, const Origin& ofOther)
{
    const bool mayBeSameHost = ofOne.host.empty() || ofOther.host.empty() || ofOne.host == ofOther.host;
    const bool mayHaveSamePaths = ofOne.logDirs.empty() || ofOther.logDirs.empty() || ofOne.logDirs == ofOther.logDirs;
    return areCopiesOfOneNode(one, other) && mayBeSameHost && mayHaveSamePaths;
}

/// Gives all copies of a broker one origin, that with a manifest if there is one.
void uniteCopiesOfOneBroker(std::vector<Origin>& origins, const std::vector<Broker>& brokers)
{
    for (std::size_t later = 1; later < origins.size(); ++later) {
        for (std::size_t first = 0; first < later && !origins[later].sameHostAs; ++first) {
            if (!areCopiesOfOneBroker(brokers[first], origins[first], brokers[later], origins[later])) {
                continue;
            }
            if (brokers[later].manifest != nullptr || !origins[first].isKnown()) {
                std::swap(origins[first], origins[later]);
            }
            origins[first].pathOfLogDir.merge(origins[later].pathOfLogDir);
            if (origins[first].logDirs.size() == 1) {
                for (const std::size_t copy : {first, later}) {
                    origins[first].pathOfLogDir.emplace(brokers[copy].logDirs.front(), origins[first].logDirs.front());
                }
            }
            origins[later] = origins[first];
            origins[later].sameHostAs = first;
        }
    }
}

} // namespace

std::string settingOfNode(const Case& subject, std::optional<std::int32_t> nodeId, const std::string& name)
{
    const bool alone = subject.brokers().size() == 1;
    const SettingsFile* const file = subject.evidence().propertiesOf(nodeId, alone);
    if (file != nullptr && file->properties.contains(name)) {
        return file->properties.at(name);
    }

    const LogStory* const story = subject.evidence().storyOf(nodeId, alone);
    if (story == nullptr || !story->printed.contains(name)) {
        return {};
    }
    return std::string(bareValue(story->printed.at(name)));
}

Origin originOfNode(const Case& subject, std::optional<std::int32_t> nodeId)
{
    Origin origin =
        originFromSettings(nodeId, [&](const std::string& name) { return settingOfNode(subject, nodeId, name); });
    for (const Host& host : subject.evidence().hosts) {
        if (host.nodeId == nodeId && host.manifest != nullptr) {
            takeManifest(origin, subject, *host.manifest, /*collected=*/nullptr);
        }
    }
    return origin;
}

Origin originOf(const Case& subject, const Broker& broker)
{
    if (broker.logDirs.empty() || !subject.hasData()) {
        return originOfNode(subject, broker.nodeId);
    }

    // The settings beside the files tell whose host it is, even if meta.properties is lost or that of another node.
    std::optional<std::int32_t> nodeId = broker.nodeId ? broker.nodeId : configuredNodeId(broker.settings);
    const Directory& firstLogDir = *subject.logDirs()[broker.logDirs.front()].directory;
    const Host* const host = hostOfLogDir(subject.evidence().hosts, firstLogDir);
    if (host != nullptr) {
        nodeId = host->nodeId;
    }

    Origin origin = host != nullptr ? originOfHost(subject, *host) : originOfNode(subject, nodeId);
    origin.access.release = broker.settings.release;
    if (broker.manifest != nullptr) {
        takeManifest(origin, subject, *broker.manifest, collectedLogDirOf(subject, broker.logDirs.front()));
    } else if (broker.successor && !isUnusedLogDir(subject, broker)) {
        return origin; // the settings name the directory that has replaced this one
    } else if (const std::optional<std::string> onDisk = firstLogDir.diskPath()) {
        addFactsOfThisHost(origin, subject, *onDisk);
    }

    for (const std::size_t index : broker.logDirs) {
        const CaseLogDir& logDir = subject.logDirs()[index];
        const Host* const ownHost = hostOfLogDir(subject.evidence().hosts, *logDir.directory);
        if (ownHost != nullptr && ownHost->nodeId != nodeId) {
            return {}; // the files of two hosts were taken for one broker
        }
        const std::string path = logDir.collectedPath.empty() ? configuredPathOfCopy(origin, broker, logDir)
                                                              : usableHostPath(logDir.collectedPath);
        if (!path.empty()) {
            origin.pathOfLogDir[index] = path;
            addLogDirOnHost(origin, path);
        }
    }
    return origin;
}

std::string bootstrapServersOf(std::span<const Origin> origins)
{
    std::set<std::string> addresses;
    std::ranges::transform(origins, std::inserter(addresses, addresses.end()), &Origin::address);
    addresses.erase("");

    constexpr std::ptrdiff_t kMostAddresses = 3;
    const auto end = std::next(addresses.begin(), std::min(std::ssize(addresses), kMostAddresses));
    return fmt::format("{}", fmt::join(addresses.begin(), end, ","));
}

ClusterAccess clusterAccessOf(const Case& subject)
{
    // During an upgrade, the commands for the oldest version work on all hosts.
    ClusterAccess access;
    std::vector<Origin> origins;
    for (const Broker& broker : subject.brokers()) {
        const ClusterAccess own = origins.emplace_back(originOfNode(subject, broker.nodeId)).access;
        access.release = std::min(access.release, broker.settings.release);
        access.isSecured = access.isSecured || own.isSecured;
        access.zooKeeper = std::max(access.zooKeeper, own.zooKeeper); // any that is known, in any order of the paths
    }
    access.servers = bootstrapServersOf(origins);
    return access;
}

std::vector<Origin> originsOf(const Case& subject)
{
    std::vector<Origin> origins;
    for (const Broker& broker : subject.brokers()) {
        origins.push_back(originOf(subject, broker));
    }
    uniteCopiesOfOneBroker(origins, subject.brokers());
    return origins;
}

std::string hostLabelOf(std::span<const Origin> origins, std::size_t broker)
{
    const Origin& origin = origins[broker];
    if (origins.size() == 1 || !origin.nodeId) {
        return origin.host;
    }
    if (origin.host.empty()) {
        return fmt::format("broker {}", *origin.nodeId);
    }
    const bool isShared = std::ranges::count(origins, origin.host, &Origin::host) > 1;
    return isShared ? fmt::format("{} (broker {})", origin.host, *origin.nodeId) : origin.host;
}

} // namespace core
