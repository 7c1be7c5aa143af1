#include "core/case/origin.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/case/unused_log_dirs.h"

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

/// Older collectors do not name the user, but their file list has numeric owners. A mounted volume often belongs to
/// root, so a file that the broker keeps rewriting tells more than the log dir itself.
std::string ownerInFileList(const CollectedLogDir& collected)
{
    constexpr std::size_t kOwnerColumn = 4;
    const std::string_view list = textOf(collected.fileList.bytes());
    for (const std::string& path : {joinPath(collected.pathOnHost, kHighWatermarkFile), collected.pathOnHost}) {
        const std::size_t end = list.find(' ' + path + '\n');
        if (end == std::string_view::npos) {
            continue;
        }
        const std::size_t start = list.rfind('\n', end) + 1; // 0 in the first line
        const std::vector<std::string_view> columns = piecesOf(list.substr(start, end - start), " ");
        if (columns.size() > kOwnerColumn) {
            return std::string(columns[kOwnerColumn]);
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

void takeManifest(Origin& origin, const Case& subject, const Broker& broker)
{
    const CollectorManifest& manifest = *broker.manifest;
    if (!manifest.host.empty()) {
        origin.host = manifest.host;
    }
    origin.user = ifFitForCommands(manifest.user);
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
    if (const CollectedLogDir* const collected = collectedLogDirOf(subject, broker.logDirs.front())) {
        origin.user = ifFitForCommands(ownerInFileList(*collected));
    }
}

/// Counts the names at the end of both paths that are equal.
std::ptrdiff_t equalLastNames(const std::string& one, const std::string& other)
{
    const std::vector<std::string_view> a = piecesOf(one, "/");
    const std::vector<std::string_view> b = piecesOf(other, "/");
    return std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first - a.rbegin();
}

/// A copy can have any name. Among several disks, only a name that fits one of them best tells which it is.
std::string configuredPathOfCopy(const Origin& origin, const Broker& broker, const Directory& copy)
{
    if (origin.logDirs.size() == 1 && broker.logDirs.size() == 1) {
        return origin.logDirs.front();
    }

    std::string best;
    std::ptrdiff_t bestFit = 0;
    for (const std::string& path : origin.logDirs) {
        const std::ptrdiff_t fit = equalLastNames(path, copy.displayPath(""));
        if (fit > bestFit) {
            best = path;
            bestFit = fit;
        } else if (fit == bestFit) {
            best.clear();
        }
    }
    return best;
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
    const std::string& value = story->printed.at(name);
    if (value.starts_with('[') && value.ends_with(']')) { // a broker prints its lists so
        return value.substr(1, value.size() - 2);
    }
    return value == "null" ? std::string() : value;
}

Origin originOfNode(const Case& subject, std::optional<std::int32_t> nodeId)
{
    Origin origin{.nodeId = nodeId};
    takeAdvertisedAddress(origin, settingOfNode(subject, nodeId, "advertised.listeners"));

    std::string listed = settingOfNode(subject, nodeId, "log.dirs");
    if (listed.empty()) {
        listed = settingOfNode(subject, nodeId, "log.dir");
    }
    listed += ',' + settingOfNode(subject, nodeId, "metadata.log.dir");
    for (const std::string_view path : piecesOf(listed, ",")) {
        addLogDirOnHost(origin, withoutBlanks(path));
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
    if (const Host* const host = hostOfLogDir(subject.evidence().hosts, firstLogDir)) {
        nodeId = host->nodeId;
    }

    Origin origin = originOfNode(subject, nodeId);
    if (broker.manifest != nullptr) {
        takeManifest(origin, subject, broker);
    } else if (broker.successor || isUnusedLogDir(subject, broker)) {
        return origin; // the settings name the directory that has replaced this one
    }

    for (const std::size_t index : broker.logDirs) {
        const CaseLogDir& logDir = subject.logDirs()[index];
        const Host* const ownHost = hostOfLogDir(subject.evidence().hosts, *logDir.directory);
        if (ownHost != nullptr && ownHost->nodeId != nodeId) {
            return {}; // the files of two hosts were taken for one broker
        }
        const std::string path = logDir.collectedPath.empty() ? configuredPathOfCopy(origin, broker, *logDir.directory)
                                                              : usableHostPath(logDir.collectedPath);
        if (!path.empty()) {
            origin.pathOfLogDir[index] = path;
            addLogDirOnHost(origin, path);
        }
    }
    return origin;
}

std::vector<Origin> originsOf(const Case& subject)
{
    std::vector<Origin> origins;
    for (const Broker& broker : subject.brokers()) {
        origins.push_back(originOf(subject, broker));
    }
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
