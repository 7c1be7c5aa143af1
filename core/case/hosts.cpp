// Finds the hosts in a folder or an archive:
//   1. Each settings file describes a node. So does a server log, in which a broker prints its settings at startup.
//   2. The host's folder is the highest one above that file that has nothing of another host.
//   3. Each path in log.dirs is looked for in that folder. A copy may keep the whole path (var/lib/kafka/data), its end
//      (data), a flattened form (var_lib_kafka_data), or nothing of it (disk1).
// A log dir that is not there at all proves nothing, since people often send only logs and settings. Where the folder
// may hold the files of several brokers, it is no host.

#include "core/case/hosts.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/kafka_names.h"
#include "core/base/pieces.h"
#include "core/case/find_manifest.h"
#include "core/case/server_log/log_digest.h"
#include "core/case/settings/broker_settings.h"
#include "core/case/settings/settings_files.h"
#include "core/format/text_files.h"
#include "core/io/directory.h"
#include "core/io/path.h"
#include "core/storage/input/empty_disk.h"
#include "core/storage/internal_topics/cluster_settings.h"

namespace core {

namespace {

/// The work grows with the square of their number. A bundle with more files is read without hosts.
constexpr std::size_t kMostNodeFiles = 1'000;

/// A settings file or a server log, as far as it describes a node.
struct NodeFile {
    std::string source;
    std::optional<std::int32_t> nodeId;
    std::vector<std::string> configuredDirs;
    const SettingsFile* settings = nullptr; // null for a log
};

bool liesInFolder(const std::string& path, const std::string& folder)
{
    return folder.empty() || path == folder || (path.starts_with(folder) && path[folder.size()] == '/');
}

/// Tells whether the file has the log dir of a sample in Kafka's config folder.
bool mayBeSample(const NodeFile& file)
{
    return file.settings != nullptr && isLogDirOfSample(file.configuredDirs.front());
}

/// Step 1 for the settings. Samples count only if there is nothing else, as after Kafka's quickstart.
std::vector<NodeFile> nodeFilesOf(std::span<const SettingsFile> settings)
{
    std::vector<NodeFile> files;
    for (const SettingsFile& file : settings) {
        std::vector<std::string> dirs = configuredDirsIn(file.properties);
        if (!dirs.empty()) {
            files.push_back(
                {.source = file.source, .nodeId = file.nodeId, .configuredDirs = std::move(dirs), .settings = &file});
        }
    }
    if (!std::ranges::all_of(files, mayBeSample)) {
        std::erase_if(files, mayBeSample);
    }
    return files;
}

/// Step 1 for the logs. Of each folder, the one with the latest start counts.
std::vector<NodeFile> nodeFilesOf(std::span<const LogDigest> logs)
{
    std::map<std::string, const LogDigest*> latestByFolder;
    for (const LogDigest& log : logs) {
        if (log.nodeId && log.others.empty() && !configuredDirsIn(log.printed).empty()) {
            const LogDigest*& latest = latestByFolder[folderAbove(log.source)];
            if (latest == nullptr || log.printedAt > latest->printedAt) {
                latest = &log;
            }
        }
    }

    std::vector<NodeFile> files;
    files.reserve(latestByFolder.size());
    for (const auto& [folder, log] : latestByFolder) {
        files.push_back(
            {.source = log->source, .nodeId = log->nodeId, .configuredDirs = configuredDirsIn(log->printed)});
    }
    return files;
}

/// Returns the file that the node is started with, among those in one host's folder; null if that is unclear. The
/// others may be backups, or belong to a controller on the same machine.
const NodeFile* fileInUse(const std::vector<const NodeFile*>& files)
{
    const auto isLikeFirst = [&files](const NodeFile* file) {
        return file->nodeId == files.front()->nodeId && file->configuredDirs == files.front()->configuredDirs;
    };
    if (std::ranges::all_of(files, isLikeFirst)) {
        return files.front();
    }
    const auto hasUsualName = [](const NodeFile* file) {
        const std::string name = lastName(file->source);
        return name == "server.properties" || name == "kafka.properties";
    };
    return std::ranges::count_if(files, hasUsualName) == 1 ? *std::ranges::find_if(files, hasUsualName) : nullptr;
}

/// Returns how many words the ends of the two paths have in common, or 0 if `copied` is not named after `configured`.
/// The separators '/', '_' and '-' count as the same, so that a flattened path matches.
std::size_t sharedPathWords(const std::string& copied, const std::string& configured)
{
    const std::size_t nameSize = lastName(copied).size();
    if (nameSize < lastName(configured).size()) { // the folder kafka/logs is no copy of kafka-logs
        return 0;
    }

    const auto inWords = [](const std::string& path) {
        std::string words = '/' + path;
        std::ranges::replace(words, '_', '/');
        std::ranges::replace(words, '-', '/');
        return words;
    };
    const std::string a = inWords(copied);
    const std::string b = inWords(configured);
    const auto sharedEnd = std::mismatch(a.rbegin(), a.rend(), b.rbegin(), b.rend()).first;
    const bool sharesWholeName = static_cast<std::size_t>(sharedEnd - a.rbegin()) > nameSize;
    return sharesWholeName ? static_cast<std::size_t>(std::count(a.rbegin(), sharedEnd, '/')) : 0;
}

/// Moves each of the `copies` that is named after exactly one of the `configured` paths to the result, and removes that
/// path. With /disk1/data and /disk2/data, the copy disk2/data is the second, and broker-2/data is neither.
std::vector<std::string> takeNamesakes(std::vector<std::string>& copies, std::vector<std::string>& configured)
{
    const std::vector<std::string> allConfigured = configured;
    std::vector<std::string> taken;
    for (const std::string& path : allConfigured) {
        const auto likeness = [&path](const std::string& copy) { return sharedPathWords(copy, path); };
        const auto best = std::ranges::max_element(copies, {}, likeness);
        if (best == copies.end() || likeness(*best) == 0) {
            continue;
        }
        const auto fitsAsWell = [&](const std::string& other) {
            return sharedPathWords(*best, other) >= likeness(*best);
        };
        if (std::ranges::count_if(allConfigured, fitsAsWell) == 1) {
            taken.push_back(*best);
            copies.erase(best);
            std::erase(configured, path);
        }
    }
    return taken;
}

class HostSearch {
public:
    HostSearch(const Directory& top, const SearchedFolders& folders, std::span<LogDigest> logs)
        : top_(top)
        , folders_(folders)
        , logs_(logs)
    {
    }

    /// Adds the hosts that these files describe, except within the folder of a host that is known already.
    void addHostsOf(const std::vector<NodeFile>& files)
    {
        if (files.size() > kMostNodeFiles) {
            return;
        }
        std::map<std::string, std::vector<const NodeFile*>> filesByFolder;
        for (const NodeFile& file : files) {
            filesByFolder[hostFolderOf(file, files)].push_back(&file);
        }

        const std::vector<std::string> knownFolders = hostFolders_;
        for (const auto& [folder, ofFolder] : filesByFolder) {
            const std::string& own = folder;
            const bool isKnown = std::ranges::any_of(knownFolders, [&own](const std::string& known) {
                return liesInFolder(own, known) || liesInFolder(known, own);
            });
            const NodeFile* const file = fileInUse(ofFolder);
            if (file != nullptr && !isKnown) {
                addHost(folder, *file);
            }
        }
    }

    std::vector<Host> finish() && { return std::move(hosts_); }

private:
    /// Step 2.
    std::string hostFolderOf(const NodeFile& file, const std::vector<NodeFile>& all) const
    {
        std::string folder = folderAbove(file.source);
        while (!folder.empty()) {
            const std::string parent = folderAbove(folder);
            const bool hasOtherNode = std::ranges::any_of(all, [&](const NodeFile& other) {
                return other.nodeId != file.nodeId && liesInFolder(other.source, parent) &&
                       !liesInFolder(other.source, folder);
            });
            if (hasOtherNode || hasNumberedSibling(folder)) {
                break;
            }
            folder = parent;
        }
        return folder;
    }

    /// kafka-2 beside kafka-1 is another host, even if it has no settings.
    bool hasNumberedSibling(const std::string& folder) const
    {
        const std::string name = lastName(folder);
        if (withoutDigits(name) == name) {
            return false;
        }
        return std::ranges::any_of(namesOrNone(top_, folderAbove(folder)), [&name](const DirEntry& entry) {
            return entry.name != name && withoutDigits(entry.name) == withoutDigits(name);
        });
    }

    std::set<std::int32_t> nodesInLogs(const std::string& folder) const
    {
        std::set<std::int32_t> nodes;
        for (const LogDigest& log : logs_) {
            if (log.nodeId && liesInFolder(log.source, folder)) {
                nodes.insert(*log.nodeId);
            }
        }
        return nodes;
    }

    std::set<std::int32_t> nodesInLogDirs(const std::string& folder) const
    {
        constexpr std::uint64_t kLongestMetaProperties = 65'536;
        std::set<std::int32_t> nodes;
        for (const std::string& dir : folders_.logDirs) {
            if (!liesInFolder(dir, folder)) {
                continue;
            }
            const Result<FileContent> content = top_.open(joinPath(dir, kMetaPropertiesFile));
            if (!content || content.value().size() > kLongestMetaProperties) {
                continue;
            }
            if (const std::optional<std::int32_t> node = nodeIdOf(readMetaProperties(content.value().bytes()))) {
                nodes.insert(*node);
            }
        }
        return nodes;
    }

    void addHost(const std::string& folder, const NodeFile& file)
    {
        // An image that is configured by variables has a settings file that its broker does not use. The server log
        // then shows another ID.
        const std::set<std::int32_t> logged = nodesInLogs(folder);
        if (file.nodeId && !logged.empty() && !logged.contains(*file.nodeId)) {
            return;
        }

        // Settings have no ID if ZooKeeper generates it, or if the start script passes it.
        const std::set<std::int32_t> stored = nodesInLogDirs(folder);
        const std::set<std::int32_t>& shown = logged.empty() ? stored : logged;
        if (!file.nodeId && shown.size() != 1) {
            return;
        }

        Host host{.folder = top_.displayPath(folder),
                  .source = file.source,
                  .nodeId = file.nodeId ? *file.nodeId : *shown.begin(),
                  .configuredDirs = file.configuredDirs.size()};
        if (file.settings != nullptr && file.nodeId) {
            host.settingsWithId = file.settings->text;
        }
        if (!locateDirs(host, folder, file, /*hasSeveralOwners=*/stored.size() > 1)) {
            return;
        }

        const bool isIdUndisputed = shown.empty() ? !mayBeSample(file) : shown == std::set{host.nodeId};
        if (isIdUndisputed) {
            attributeLogs(folder, host.nodeId);
        }
        if (host.logDirs.empty()) {
            host.manifest = readManifestIn(top_, folderAbove(file.source));
        }
        hostFolders_.push_back(folder);
        hosts_.push_back(std::move(host));
    }

    /// A start that fails early names no node, and neither does log-cleaner.log.
    void attributeLogs(const std::string& folder, std::int32_t nodeId)
    {
        for (LogDigest& log : logs_) {
            const bool namesNoNode = log.ofBroker && !log.nodeId && log.others.empty();
            if (namesNoNode && liesInFolder(log.source, folder)) {
                log.nodeId = nodeId;
            }
        }
    }

    /// Step 3. Returns false if the folder is not that of one host.
    bool locateDirs(Host& host, const std::string& folder, const NodeFile& file, bool hasSeveralOwners) const
    {
        std::vector<std::string> unnamedLogDirs;
        for (const std::string& dir : folders_.logDirs) {
            if (liesInFolder(dir, folder)) {
                unnamedLogDirs.push_back(top_.displayPath(dir));
            }
        }
        std::vector<std::string> notFound = file.configuredDirs;
        host.logDirs = takeNamesakes(unnamedLogDirs, notFound);

        // The log dirs of several brokers are on one host only if its settings name each, as after a swap of volumes.
        if (hasSeveralOwners && !unnamedLogDirs.empty()) {
            return false;
        }

        // If no name fits, the copies were renamed. Otherwise the log dirs with other names are backups.
        if (host.logDirs.empty() && !unnamedLogDirs.empty()) {
            if (mayBeSample(file)) {
                return false;
            }
            host.logDirs = std::move(unnamedLogDirs);
        }
        if (host.logDirs.size() < host.configuredDirs) {
            locateEmptyDirs(host, folder, std::move(notFound));
        }
        return true;
    }

    void locateEmptyDirs(Host& host, const std::string& folder, std::vector<std::string> notFound) const
    {
        std::vector<std::string> mountPoints;
        std::vector<std::string> withOtherFiles;
        for (const SearchedFolders::Empty& empty : folders_.empty) {
            if (!liesInFolder(empty.path, folder)) {
                continue;
            }
            const std::string path = top_.displayPath(empty.path);
            const Result<std::vector<DirEntry>> entries = top_.names(empty.path);
            if (!entries || !looksLikeEmptiedDisk(entries.value())) {
                withOtherFiles.push_back(path);
                continue;
            }
            host.otherEmptyDirs.push_back(path);
            const bool keepsWholeParent = std::ranges::any_of(notFound, [&path](const std::string& dir) {
                return folderAbove(dir).starts_with('/') && path.ends_with(folderAbove(dir));
            });
            if (empty.isMountPoint || keepsWholeParent) {
                mountPoints.push_back(path);
            }
        }
        host.emptyDirs = takeNamesakes(host.otherEmptyDirs, notFound);

        // A log dir is often a folder on its disk, and is gone with the disk's content. The mount point is empty then.
        std::ranges::transform(notFound, notFound.begin(), folderAbove);
        std::erase(notFound, "");
        for (const std::string& mountPoint : takeNamesakes(mountPoints, notFound)) {
            if (std::erase(host.otherEmptyDirs, mountPoint) > 0) {
                host.emptyDirs.push_back(mountPoint);
            }
        }

        // A name is not enough for a folder with other files, since etc/kafka is named like /var/lib/kafka. It counts
        // only if it lies where the log dirs of the other hosts do.
        std::ranges::move(withOtherFiles, std::back_inserter(host.otherEmptyDirs));
    }

    const Directory& top_;
    const SearchedFolders& folders_;
    std::span<LogDigest> logs_;
    std::vector<Host> hosts_;
    std::vector<std::string> hostFolders_; // of `hosts_`, relative to `top_`
};

/// Returns where a path lies in its host's folder, in a form that is equal for "disk1" and "disk2".
std::string placeInHost(const Host& host, const std::string& path)
{
    return withoutDigits(path.substr(std::min(host.folder.size(), path.size())));
}

/// Whoever renames the copies does so for all hosts. So an empty folder is a log dir if it lies where others lie.
void recogniseRenamedEmptyDirs(std::vector<Host>& hosts)
{
    std::set<std::string> places;
    for (const Host& host : hosts) {
        for (const std::string& logDir : host.logDirs) {
            places.insert(placeInHost(host, logDir));
        }
    }
    for (Host& host : hosts) {
        for (const std::string& dir : std::exchange(host.otherEmptyDirs, {})) {
            const bool lacksDir = host.logDirs.size() + host.emptyDirs.size() < host.configuredDirs;
            if (lacksDir && places.contains(placeInHost(host, dir))) {
                host.emptyDirs.push_back(dir);
            }
        }
    }
}

} // namespace

std::vector<Host> findHosts(const Directory& top, const SearchedFolders& folders,
                            std::span<const SettingsFile> settings, std::span<LogDigest> logs)
{
    HostSearch search(top, folders, logs);
    search.addHostsOf(nodeFilesOf(settings));
    search.addHostsOf(nodeFilesOf(std::span<const LogDigest>(logs)));
    return std::move(search).finish();
}

void compareHosts(std::vector<Host>& hosts)
{
    // A folder may have been given twice.
    std::set<std::string> folders;
    std::erase_if(hosts, [&folders](const Host& host) { return !folders.insert(host.folder).second; });

    // The very same settings on several hosts are a template, whose ID the start script overrides.
    std::map<std::string, int> copies;
    for (const Host& host : hosts) {
        ++copies[host.settingsWithId];
    }
    for (Host& host : hosts) {
        if (copies.at(host.settingsWithId) > 1) {
            host.settingsWithId.clear();
        }
    }

    recogniseRenamedEmptyDirs(hosts);
}

const Host* hostOfLogDir(std::span<const Host> hosts, const Directory& logDir)
{
    const std::string path = logDir.displayPath("");
    const auto found =
        std::ranges::find_if(hosts, [&path](const Host& host) { return std::ranges::count(host.logDirs, path) > 0; });
    return found == hosts.end() ? nullptr : &*found;
}

const Host* emptyHostOfNode(std::span<const Host> hosts, std::int32_t nodeId)
{
    const auto found = std::ranges::find_if(hosts, [nodeId](const Host& host) {
        return host.nodeId == nodeId && host.logDirs.empty() && !host.emptyDirs.empty();
    });
    return found == hosts.end() ? nullptr : &*found;
}

} // namespace core
