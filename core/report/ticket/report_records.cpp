// The records come from the assessment's list. The few partitions that are drawn also get a lane for each replica.

#include "core/report/ticket/report_records.h"

#include <algorithm>
#include <utility>

#include "core/case/origin.h"
#include "core/diagnosis/affected/partition_evidence.h"
#include "core/diagnosis/offsets/listed_account.h"
#include "core/report/ticket/report_damage.h"

namespace core {

namespace {

void addLanesOfReplicas(PartitionRecords& records, const Report& report, const Case& subject)
{
    const auto isDrawn = [&records](const std::string& name) { return name == records.name; };
    const PartitionEvidence evidence =
        evidenceByPartition(report.assessment->findings, report.assessment->accounts, isDrawn)[records.name];

    std::vector<std::size_t> logDirs;
    std::ranges::transform(paintedRows(report, records.name, evidence.problems, logDirs),
                           std::back_inserter(records.lanes), laneOfComparedRow);
    for (const ReplicaAccount* const replica : evidence.replicas) {
        const auto row = static_cast<std::size_t>(std::ranges::find(logDirs, replica->logDir) - logDirs.begin());
        ReplicaLane& lane = row < logDirs.size() ? records.lanes[row] : records.lanes.emplace_back();
        // A replica whose directory is gone has only an account.
        if (const auto node = subject.brokerOf(replica->logDir).nodeId; node && row == logDirs.size()) {
            lane.row.name = sentence(TR("Broker %1"), {arg::number(*node)});
        }
        if (Account account = accountAsListed(replica->account, records, replica->logDir); !account.ranges.empty()) {
            lane.account = std::move(account);
            lane.logDir = replica->logDir;
        }
    }

    for (const Finding* const problem : evidence.problems) {
        if (!problem->segment) {
            continue;
        }
        const auto row = static_cast<std::size_t>(std::ranges::find(logDirs, problem->logDir) - logDirs.begin());
        if (row < logDirs.size() && problem->has(Trait::MissingIndex) && problem->has(Trait::OffsetIndex)) {
            records.lanes[row].unindexed.push_back(*problem->segment);
        }
        if (problem->evidence.find("zeroBytes") && !problem->places.empty()) {
            records.zeroedAt.push_back(problem->places.front().offset.value_or(*problem->segment));
        }
    }
}

/// Records that a copy restores are not only probably missing.
AffectedPartition withGapsProvenByCopies(AffectedPartition partition)
{
    for (AffectedEntry& entry : std::exchange(partition.entries, {})) {
        if (entry.state == RecordState::Unproven && entry.after == StateAfter::Saved) {
            entry.state = RecordState::Gone;
        }
        partition.add(std::move(entry));
    }
    return partition;
}

std::vector<PartitionRecords> recordsOfReport(const Report& report, const Case& subject)
{
    std::vector<PartitionRecords> partitions;
    for (AffectedPartition affected : report.assessment->verdict.affected().partitions) {
        // report_story.cpp tells an accepted loss together with its repair.
        std::erase_if(affected.entries, [](const AffectedEntry& each) { return each.state == RecordState::GivenUp; });
        if (!affected.entries.empty()) {
            partitions.push_back({withGapsProvenByCopies(std::move(affected))});
        }
    }
    if (partitions.empty() && report.partitions.size() == 1) {
        partitions.push_back({{report.partitions.front().localDir}});
    }

    const std::size_t drawn = chooseDrawnPartitions(partitions);
    for (PartitionRecords& records : std::span(partitions).first(drawn)) {
        addLanesOfReplicas(records, report, subject);
    }
    return partitions;
}

} // namespace

std::shared_ptr<const ReportSummary> readSummary(const Report& report, const ReportInput& input)
{
    std::set<std::string> hosts;
    for (const ReportLogDir& logDir : report.logDirs) {
        hosts.insert(originOf(input.subject, input.subject.brokerOf(logDir.index)).host);
    }
    hosts.erase("");
    return std::make_shared<const ReportSummary>(
        ReportSummary{recordsOfReport(report, input.subject), {hosts.begin(), hosts.end()}});
}

} // namespace core
