#pragma once
// What a host must do about one of its replicas. A merge has only offsets, so it says what to fetch and how much may be
// lost. The plan itself is made on the host, which refuses it beyond that bound.

#include <map>
#include <set>

#include "core/cluster/host_result.h"

namespace core {

struct GatheredPartition;

struct ReplicaRepair {
    std::size_t logDir = 0;            // an index into HostedLogDirs::all
    std::set<std::size_t> donors = {}; // likewise
    std::int64_t restored = 0;         // offsets
    bool hasOnlyRecords = true;        // so each of those offsets is a record

    OffsetSet lost = {};                      // no replica has them
    OffsetSet replaced = {};                  // the diverged end
    OffsetSet bound = {};                     // all that the plan may list as lost; empty: the repair is lossless
    std::optional<Offset> destroyedFrom = {}; // an end that is not known to have been acknowledged
    bool isExported = false;                  // corrupt bytes go without replacement, and may have readable records
    bool restoresBits = false;

    OwnRepairs own = {};
    bool isUndecided = false; // the results say too little to bound a repair, so the steps ask for the files

    /// Whether a lossless command would find only the files on which the host has tried one in vain.
    bool repeatsFailedTry() const { return own.failsIfLossless && donors.empty() && bound.empty(); }
    bool changesLog() const { return restored > 0 || !bound.empty() || destroyedFrom; }
};

/// By the escaped name of the partition. "" stands for all else in the log dirs.
using RepairsOfHost = std::map<std::string, ReplicaRepair>;

/// `incidents` are those that the hosts have found in the partition, by the index of their replica.
ReplicaRepair repairOfReplica(const GatheredPartition& partition, const ReplicaComparison& comparison,
                              std::size_t replica, const std::multimap<std::size_t, const HostIncident*>& incidents);

} // namespace core
