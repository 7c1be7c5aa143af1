#include "core/report/plan/rebuilt_by_recovery.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/affected/affected_details.h"
#include "core/diagnosis/affected/state_after.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/replica_survey/earlier_reading.h"
#include "core/remedy/repair/plan_rebuild.h"
#include "core/storage/segment/walk_once.h"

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

bool mayHaveMarkersIn(const Segment& segment, const PartitionDir& files, const RunContext& context)
{
    bool hasMarker = false;
    const auto searchOn = [&hasMarker](const WalkBlock& block) {
        hasMarker = hasMarker ||
                    std::ranges::any_of(block.batches, [](const WalkedBatch& each) { return each.header.isControl(); });
        return !hasMarker;
    };
    const Result<FileContent> log = openFile(files, segment.log.name);
    return !log || !walkLogOnce(log.value(), context, searchOn) || hasMarker;
}

/// The planner has simulated that recovery, so its summaries tell this without reading the segment again.
bool mayGetOtherIndexes(const PartitionDir& files, const Broker& broker, const RunContext& context)
{
    if (files.segments.empty()) {
        return false;
    }
    // A transaction index depends on the earlier segments too, so only a check can judge it.
    const Segment& active = files.segments.back();
    if (active.txnIndex || mayHaveMarkersIn(active, files, context)) {
        return true;
    }
    const RebuildRequest request{.segments = {active.base}, .settings = broker.settingsOf(files)};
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
        return !files || !mayGetOtherIndexes(files.value(), subject.brokerOf(logDir), context);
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
