#pragma once
// A folder or an archive with the settings of one node is a host: its server logs and log dirs belong to that node.
// The settings say which log dirs must be there and whose they must be. So an empty folder, which has nothing that
// names a broker, gets its owner, and a volume that is mounted on the wrong host is noticed.

#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

namespace core {

class Directory;
struct CollectorManifest;
struct LogDigest;
struct SettingsFile;

/// All paths are as Directory::displayPath() gives them.
struct Host {
    std::string folder = {};
    std::string source = {}; // the settings file, or else the server log, that names the log dirs
    std::int32_t nodeId = 0;
    /// The text of the settings file, if `nodeId` is from there. The next start uses that ID, whereas the one in a
    /// server log may have been changed since.
    std::string settingsWithId = {};

    std::size_t configuredDirs = 0;               // in log.dirs and metadata.log.dir
    std::vector<std::string> logDirs = {};        // those of them that have Kafka's files
    std::vector<std::string> emptyDirs = {};      // those that are empty. The rest were not sent.
    std::vector<std::string> otherEmptyDirs = {}; // which the settings do not name, though a copy may be renamed
    /// Only for a host without log dirs that came in an archive of the collector. Others have Broker::manifest.
    std::shared_ptr<const CollectorManifest> manifest = {};
};

/// What a search has seen in a folder or an archive. The paths are relative to its top, as are the sources of files.
struct SearchedFolders {
    struct Empty {
        std::string path;
        bool isMountPoint = false; // it has lost+found
    };
    std::vector<std::string> logDirs = {};
    std::vector<Empty> empty = {};
};

/// Returns the hosts at or below `top`. `settings` and `logs` are the files that were found there. A broker's log that
/// names no node gets the ID of its host.
std::vector<Host> findHosts(const Directory& top, const SearchedFolders& folders,
                            std::span<const SettingsFile> settings, std::span<LogDigest> logs);

/// Draws the conclusions that need the hosts of all inputs.
void compareHosts(std::vector<Host>& hosts);

/// Returns the host that has this log dir, or null.
const Host* hostOfLogDir(std::span<const Host> hosts, const Directory& logDir);

/// Returns the host of this node if it has an empty log dir and no other, or else null.
const Host* emptyHostOfNode(std::span<const Host> hosts, std::int32_t nodeId);

} // namespace core
