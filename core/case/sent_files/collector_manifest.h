#pragma once
// The manifest.txt that packaging/seglens-collect puts at the top of its archive. It says where and when the files were
// copied, and whether the broker ran meanwhile. Broker::manifest has the one of each broker.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/id.h"

namespace core {

/// One line of `df -Pk`, for a file system that holds a log dir.
struct CollectedDisk {
    std::string device = {};
    std::string mountPoint = {};
    std::uint64_t sizeBytes = 0;
    std::uint64_t usedBytes = 0;
    std::uint64_t availableBytes = 0; // to the broker's user, so without the blocks that are reserved for root
};

struct CollectorManifest {
    /// Running means the same process, past its startup, before and after the copy.
    enum class BrokerState : std::uint8_t { Unknown, Running, Stopped };

    std::string host = {};
    std::optional<TimestampMs> started = {};
    std::optional<TimestampMs> finished = {};
    BrokerState broker = BrokerState::Unknown;
    /// What was packed with its records, such as "orders-0", "orders-0/00000000000000001700.log" or
    /// "__cluster_metadata-0". The archive has no other .log file of a partition.
    std::vector<std::string> added = {};
    std::vector<CollectedDisk> disks = {}; // each file system once
    std::vector<std::string> warnings = {};

    // Where the files came from. Each is empty if the collector was too old to record it, or did not know it.
    std::string user = {};                  // who owns the log dirs: a name, or else a numeric ID
    std::string settingsPath = {};          // absolute, on the broker's host
    std::string logsPath = {};              // the folder of the server logs there
    std::vector<std::string> logDirs = {};  // the log dirs there
    std::vector<std::string> journals = {}; // the paths there of the packed journals of repairs

    std::optional<bool> inContainer = {}; // whether the collector ran in one; nothing: it was too old to tell
    std::string kafkaTopicsTool = {};     // the path of kafka-topics or kafka-topics.sh there, if it was found

    /// For each log dir whose path leads through a link, its path without links. Journals name it by that.
    std::map<std::string, std::string> resolvedLogDirs = {};

    /// The folder that has the manifest, as Directory::displayPath() names it, and with links resolved if it is on
    /// disk. Below it, each file has the path that it has on the broker's host.
    std::string folder = {};

    /// Returns the file system whose mount point is nearest above this path on the broker's host. With only one, it
    /// returns that one, since the path may be a link. Null if none fits.
    const CollectedDisk* diskOf(std::string_view pathOnHost) const;
};

/// Returns nothing if the text is not a manifest of the collector. Lines that are not understood are skipped.
std::optional<CollectorManifest> parseCollectorManifest(std::string_view text);

} // namespace core
