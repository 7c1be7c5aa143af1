#pragma once
// Groups and open transactions across the log dirs of one cluster.

#include "core/case/case.h"
#include "core/report/analyses/group_sheet.h"

namespace core {

/// What was given of one cluster.
struct ClusterFiles {
    std::vector<std::shared_ptr<const Directory>> logDirs = {};
    Broker broker = {}; // the first that has cluster metadata
    std::set<PartitionKey> selected = {};
    TimestampMs now = {}; // when the files were taken: the latest time that a selected partition shows

    void addLogDir(const std::shared_ptr<const Directory>& logDir, const Broker& owner);
    /// `given` is the time that the user stated.
    void select(const PartitionDir& partition, const Broker& owner, std::optional<TimestampMs> given,
                const RunContext& context);
};

/// `visited` is told of each selected partition, its size, and whether it is intact. False from it ends the search.
std::vector<TransactionRow>
openTransactionsOf(const ClusterFiles& files, const RunContext& context,
                   const std::function<bool(const PartitionKey&, std::uint64_t, bool)>& visited);

/// Says that other brokers may have more groups. Empty if all partitions of __consumer_offsets are here, or none.
Text groupsElsewhereNote(const LocalReplicas& replicas);

/// The groups with offsets in or about the selected partitions, and those offsets as details.
Sheet groupsSheet(const ClusterFiles& files, const RunContext& context);
Sheet openTransactionsSheet(const ClusterFiles& files, const RunContext& context);

} // namespace core
