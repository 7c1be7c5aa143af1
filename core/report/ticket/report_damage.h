#pragma once
// Which offsets of which replicas the findings of a report concern.

#include "core/diagnosis/replica_states/replica_model.h"
#include "core/report/ticket/report.h"

namespace core {

/// A row per replica of the partition with this directory name. `accounts` gets the account of each row, with which
/// the row is painted.
std::vector<TimelineRow> timelineRows(const Report& report, const std::string& localDir,
                                      std::vector<RowAccount>& accounts);
/// Replaces what the row says about corrupt and missing offsets, unless the account has none.
void paintAccount(TimelineRow& row, const Account& account);

/// The offsets and segments of a replica, named after its directory.
TimelineRow intactRow(const ReportPartition& replica);
/// Adds the harm that the replica's findings describe. Pass `compared` for a row from comparedRows(): such a row
/// already knows more about corrupt and missing batches, so only open transactions are added.
void paintFindings(TimelineRow& row, const ReportPartition& replica, std::span<const Finding* const> findings,
                   bool compared);

/// A row per replica. Those without a node ID have no name yet.
std::vector<TimelineRow> comparedRows(const PartitionReplicas& partition, const ReplicaComparison& comparison);
/// The same, with corrupt and missing offsets as the accounts have them.
std::vector<TimelineRow> comparedRows(const SurveyedPartition& survey, std::span<const ReplicaAccount> accounts);

/// What these findings say about each replica of the partition. `logDirs` gets the log directory of each row.
std::vector<TimelineRow> paintedRows(const Report& report, const std::string& name,
                                     const std::vector<const Finding*>& findings, std::vector<std::size_t>& logDirs);

} // namespace core
