#pragma once
// Brings a copy of another broker's partitions to a host, where `repair --replica` only reads it.

#include <set>

#include "core/remedy/steps/command_lines/cluster_hosts.h"

namespace core {

/// What is copied from one log dir. No name is escaped.
struct CopyFromDonor {
    std::string logDir = {};
    std::set<std::string> partitions = {};
    std::set<std::string> companions = {}; // root files and internal topics, which tell the repair about the partitions
    std::uint64_t bytes = 0;               // 0 if unknown
};

/// Returns meta.properties and those other root files that a donor in this state has.
std::set<std::string> rootFilesOfDonor(bool hasCheckpoints, bool hasStoppedCleanly);

/// Returns the folder of all copies on a host, and that of one.
std::string folderOfCopies(const ClusterHost& receiver);
std::string folderOfCopy(const CopyFromDonor& copy, const ClusterHost& donor, const ClusterHost& receiver);

Action fetchAction(const CopyFromDonor& copy, const ClusterHost& donor, const ClusterHost& receiver);

/// Joins the work of several hosts. A fetch that would follow a repair of its partition on its donor goes before all
/// else, so that each host plans from the files that were compared.
Actions withCopiesBeforeChanges(const Actions& hostByHost);

} // namespace core
