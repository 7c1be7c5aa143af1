#pragma once
// Which offsets of which replicas the findings of a report concern.

#include "core/replicas/replica_model.h"
#include "core/report/ticket/report.h"
#include "core/report/ticket/report_front.h"

namespace core {

/// A row per replica of the partition with this directory name. If `accounts` is given, it gets the account of each
/// row, and the rows are painted with them.
std::vector<TimelineRow> timelineRows(const Report& report, const std::string& localDir,
                                      std::vector<RowAccount>* accounts = nullptr);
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

/// Describes the worst harm in the rows `harmed`; nothing if they have no range. `all` are the replicas with all their
/// damage, and show whether an intact copy exists. The `files` of one replica tell when the records were written.
std::optional<FrontPage::Risk> riskOf(const std::string& partition, std::span<const TimelineRow> harmed,
                                      std::span<const TimelineRow> all, std::span<const Step> steps,
                                      const PartitionDir* files = nullptr);

/// For each partition of the incident, the worst that happens to its records.
std::vector<FrontPage::Risk> risksOf(const Report& report, const CaseIncident& incident);

} // namespace core
