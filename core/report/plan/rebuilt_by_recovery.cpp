#include "core/report/plan/rebuilt_by_recovery.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/health/affected/affected_details.h"
#include "core/health/affected/state_after.h"
#include "core/health/assess/assess.h"
#include "core/health/replicas/earlier_reading.h"

namespace core {

namespace {

std::vector<std::string> dirsLeftToRecovery(const RepairPlan& plan, const CaseLogDir& logDir)
{
    std::set<std::string> changed;
    bool forcesRecovery = false;
    for (const PlanStep& step : plan.steps) {
        changed.insert(step.dir);
        forcesRecovery = forcesRecovery || (step.kind == StepKind::Unlink && step.file == kCleanShutdownFile);
    }
    const Result<LogDirListing> listing = forcesRecovery ? listLogDir(*logDir.directory) : Error{};
    std::vector<std::string> dirs = listing ? listing.value().partitionDirs : std::vector<std::string>();
    std::erase_if(dirs, [&](const std::string& dir) {
        return changed.contains(dir) || dir == kClusterMetadataDir || logDir.viewOf(dir) == nullptr;
    });
    return dirs;
}

/// The planner has simulated that recovery, so its summaries tell this without reading the segment again.
bool getsOtherIndexes(const PartitionDir& files, const Broker& broker, const RunContext& context)
{
    if (files.segments.empty()) {
        return false;
    }
    const RebuildRequest request{.segments = {files.segments.back().base},
                                 .kinds = {IndexKind::OffsetIndex, IndexKind::TimeIndex, IndexKind::TxnIndex},
                                 .settings = broker.settingsOf(files)};
    const Result<RepairPlan> rebuild = planRebuild(files, request, context);
    return !rebuild || !rebuild.value().steps.empty();
}

} // namespace

AffectedRecords misindexedUntilRecovery(const RepairPlan& plan, const Case& subject, const RunContext& context)
{
    const std::size_t logDir = subject.indexOf(diskDirectory(plan.rootPath, /*hasRootFiles=*/false).get());
    std::vector<std::string> dirs = dirsLeftToRecovery(plan, subject.logDirs()[logDir]);
    RootsOfCase roots(subject);
    std::erase_if(dirs, [&](const std::string& dir) {
        const Result<PartitionDir> files = roots.glance(logDir, dir);
        return !files || !getsOtherIndexes(files.value(), subject.brokerOf(logDir), context);
    });
    if (dirs.empty()) {
        return {};
    }

    EarlierReading onlyActiveSegments;
    for (const std::string& dir : dirs) {
        onlyActiveSegments.checked.try_emplace({logDir, dir});
    }
    AssessOptions options = AssessOptions::atDepth(Depth::Walk);
    options.earlier = &onlyActiveSegments;
    const Assessment checked = assess(subject.viewing({{logDir, dirs}}), options, context);

    AffectedRecords list = checked.verdict.affected();
    const EvidenceByPartition evidence = evidenceOfList(list, checked.findings, checked.accounts);
    for (AffectedPartition& partition : list.partitions) {
        partition.openEnd.reset();
        std::erase_if(partition.entries, [](const AffectedEntry& each) {
            return each.state != RecordState::Misindexed || each.offsets.empty();
        });
        setStatesAfter(partition, evidence.at(partition.name), {.isRepaired = [](RecordState) { return true; }});
    }
    dropUnaffectedPartitions(list);
    addTimesAndGroups(list, evidence, subject, context);
    return list;
}

} // namespace core
