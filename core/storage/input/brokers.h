#pragma once
// Which log dirs are disks of the same broker, by the IDs in their meta.properties.

#include <set>

#include "core/base/id.h"
#include "core/base/text.h"
#include "core/io/directory.h"

namespace core {

struct BrokerDirs {
    std::vector<std::size_t> logDirs; // indexes into the grouped list, ascending
    std::string clusterId = {};       // empty: unknown
    std::string nodeId = {};
    std::set<std::string> directoryIds = {};
    std::set<std::string> partitions = {};
    bool kraft = false;
    bool rootFiles = false;     // its first log dir has files such as meta.properties, and not only partitions
    bool mixedClusters = false; // its log dirs have different cluster IDs

    std::string container = {};                      // the ID at the end of the directory's name, if there is one
    std::optional<TimestampMs> metadataCreated = {}; // the time of offset 0 of its metadata log
    std::int64_t startedMs = 0;                      // when meta.properties was written
    std::int64_t lastWriteMs = 0;                    // the later of that and the last write of the recovery points
    /// The log dir with which the broker seems to have begun anew, by names and times. Settings can overrule that.
    std::optional<std::size_t> newerSetup = {};
    /// The log dir that the broker uses in place of these. Only a case decides that (core/case/log_dir_use.h).
    std::optional<std::size_t> successor = {};
};

/// The directories in a log dir that are named like partitions.
std::set<std::string> partitionNamesIn(const Directory& logDir);

/// Whether the user listed the log dirs, or they were found in a folder. Listing suggests that they belong together, so
/// among listed ones a contradiction is more likely a wrong disk than another broker.
enum class LogDirOrigin : std::uint8_t { Listed, Found };

std::vector<BrokerDirs> groupByBroker(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                                      LogDirOrigin origin);

/// The log dirs of the other nodes of the broker's cluster. Empty if a node is there twice: the copies then come from
/// different moments.
std::vector<std::size_t> peerLogDirs(const std::vector<BrokerDirs>& brokers, const BrokerDirs& broker);

/// One line that says what two or more log dirs were taken for.
Text describeBrokers(const std::vector<BrokerDirs>& brokers);

} // namespace core
