#include "core/remedy/repair/planner/cheaper_repair.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/offsets/lost_offsets.h"
#include "core/storage/segment/walk_once.h"

namespace core {

namespace {

std::int64_t countOffsetsLostBy(const RepairPlan& plan)
{
    return offsetsOfRanges(plan.lost).size();
}

/// A repair reads the whole partition, so it is only planned if the segment that is cut gives a reason.
bool cutsCorruptSegment(const TargetedRequest& job)
{
    const Result<PartitionDir> partition = glancePartition(job.target.logDir, job.target.dirs.front());
    const Segment* const segment = partition ? partition.value().segmentOf(job.request.to) : nullptr;
    if (segment == nullptr) {
        return false;
    }
    const Result<FileContent> log = openFile(partition.value(), segment->log.name);
    if (!log) {
        return false;
    }
    const Result<WalkSummary> walked = walkLogOnce(log.value(), job.context, [](const WalkBlock&) { return true; });
    return walked && (walked.value().damagedBytes > 0 || walked.value().badCrc > 0);
}

} // namespace

Text hintAtCheaperRepair(const TargetedRequest& job, const RepairPlan& truncation)
{
    // A gap in the metadata log would stop the node.
    if (job.target.dirs.front() == kClusterMetadataDir || !cutsCorruptSegment(job)) {
        return {};
    }

    RepairRequest request{.verb = RepairRequest::Verb::Findings};
    request.start = job.request.start;
    request.acceptLoss = true;
    const Result<RequestedPlan> repair =
        planRepair(job.subject, {.logDir = job.target.logDir, .dirs = job.target.dirs}, request, job.context);
    const auto changesLog = [](const PlanStep& step) { return step.file.ends_with(".log"); };
    if (!repair || std::ranges::none_of(repair.value().plan.steps, changesLog)) {
        return {};
    }

    const std::int64_t lost = countOffsetsLostBy(repair.value().plan);
    if (lost >= countOffsetsLostBy(truncation)) {
        return {};
    }
    if (lost == 0) {
        return sentence(TR("seglens repair corrects this log without losing a record."));
    }
    return {{TR_N("seglens repair removes only the corrupt data, and loses at most %n records."),
             "seglens repair removes only the corrupt data, and loses at most %n record."},
            {},
            lost};
}

} // namespace core
