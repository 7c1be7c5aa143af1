#pragma once
// Whether the log dirs of a case are all that a broker has. A broker can have a log dir on each of several disks, and
// the user may have given only some, or a disk may have been replaced by a newly formatted one.

#include "core/case/case.h"

namespace core {

/// How the given log dirs of a broker compare with those that it should have. Log dirs are indexes into the case's.
struct BrokerDisks {
    /// How many of its log dirs are not in the case. Nothing if neither its settings nor the metadata list them.
    std::optional<std::size_t> unseen = {};
    /// The log dirs that were formatted after the broker last ran. Each stands for one that is gone.
    std::vector<std::size_t> formatted = {};
    /// The log dirs that have a directory.id in their meta.properties (since Kafka 3.7).
    std::map<std::string, std::size_t> byDirectoryId = {};
};

/// Compares the broker's log dirs with its server.properties and its registration in `cluster`, which may be null.
BrokerDisks disksOf(const Case& subject, const Broker& broker, const ClusterState* cluster);

/// Returns the node ID in the settings of the host that has this log dir, if the log dir belongs to another node. That
/// host cannot start, as after two volumes were swapped.
std::optional<std::int32_t> otherNodeOfHost(const Case& subject, std::size_t logDir);
/// Returns that ID if it is the same for all log dirs of the broker.
std::optional<std::int32_t> otherNodeOfHost(const Case& subject, const Broker& broker);

/// Returns the last component of each path in log.dirs of these settings, which is all that a copy keeps of it.
std::multiset<std::string> logDirNamesIn(const std::map<std::string, std::string>& settings);
/// Returns the last component of a path, whether or not a slash follows it.
std::string folderNameOf(std::string_view path);

} // namespace core
