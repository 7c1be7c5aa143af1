#include "core/remedy/repair/planner/assess_for_repair.h"

#include <algorithm>

#include "core/change/failing_disk_guard.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/io/read_failures.h"

namespace core {

namespace {

/// Returns the first error that may have hidden a replica.
std::optional<Error> errorThatHidesReplicas(const Case& files, const Assessment& assessment)
{
    // A path that could not be opened may hold whole log dirs.
    const auto unread = std::ranges::find(files.unread(), Unread::Kind::Data, &Unread::kind);
    if (unread != files.unread().end()) {
        return unread->why;
    }

    // `assessment.error` says that some partition could not be checked. A single broker has one replica of each
    // partition, so that one cannot hold records of the other partitions, which can still be repaired.
    if (files.brokers().size() == 1) {
        return std::nullopt;
    }
    return assessment.error;
}

bool mustDecodeAll(const RepairRequest& request)
{
    if (std::ranges::any_of(request.ids, needsDecoding)) {
        return true;
    }
    const bool onlyRestores = !request.replicas.empty() && !request.acceptLoss;
    return !request.lossless && !onlyRestores && request.ids.empty() && request.onlyOffsets.empty();
}

bool namesOffsetsOf(const LossBound& bound, const std::string& dir, const Segment& segment)
{
    const bool overlaps = bound.last >= segment.base && (!segment.nextBase || bound.first < *segment.nextBase);
    return bound.repeats == 0 && (bound.partition.empty() || bound.partition == dir) && overlaps;
}

} // namespace

bool needsDecoding(const std::string& id)
{
    const CheckInfo* const check = findCheck(id);
    return check != nullptr && check->depth == Depth::Decode;
}

AssessOptions checkOptionsOf(const RepairRequest& request)
{
    AssessOptions options{.depth = request.depth.value_or(mustDecodeAll(request) ? Depth::Decode : Depth::Walk)};
    if (options.depth == Depth::Walk) {
        options.alsoDecodes = [bounds = request.onlyOffsets](std::size_t, const std::string& dir,
                                                             const Segment& segment) {
            return std::ranges::any_of(bounds,
                                       [&](const LossBound& each) { return namesOffsetsOf(each, dir, segment); });
        };
    }
    return options;
}

std::optional<Error> unreadReplicas(const Case& files, const Assessment& assessment)
{
    if (std::ranges::any_of(assessment.findings, [](const Finding& each) { return each.has(Trait::ReadError); })) {
        return makeError(Errc::Io, kNoRepairOnFailingDisk);
    }
    const std::optional<Error> cause = errorThatHidesReplicas(files, assessment);
    if (!cause) {
        return std::nullopt;
    }
    return makeError(Errc::Refused, TR("%1. A repair depends on all replicas, so run it as a user who can read them"),
                     {arg::error(*cause)});
}

Result<Assessment> assessForRepair(const Case& files, const RepairRequest& request, const RunContext& context,
                                   const RepairEvents& events)
{
    AssessOptions options = checkOptionsOf(request);
    options.sorted = false; // the planner sorts the findings of each directory itself
    options.partitions = request.partitions;

    bool readAnyPartition = false;
    AssessEvents progress;
    progress.partition = [&](const PartitionChecked& checked) {
        readAnyPartition = true;
        if (events.partitionRead) {
            events.partitionRead(checked.files);
        }
        return true; // go on
    };
    progress.failed = [&events](const std::string&, const Error& error) {
        if (error.code != Errc::Cancelled && events.unread) {
            events.unread(error);
        }
    };

    ReadFailures failures; // sees the reads that fail in this process from here on
    failures.adopt(files.readFailures());
    Assessment assessment = assess(files, options, context, progress);
    if (assessment.error && (assessment.isCancelled() || !readAnyPartition)) {
        return *assessment.error;
    }

    // After a failed read the findings are incomplete, and the disk may be failing.
    for (const CaseLogDir& logDir : files.logDirs()) {
        if (const auto failed = failures.affecting(logDir.directory->displayPath("")); !failed.empty()) {
            return failed.front().error;
        }
    }
    if (std::optional<Error> refusal = unreadReplicas(files, assessment)) {
        return std::move(*refusal);
    }

    if (events.assessed) {
        events.assessed(assessment);
    }
    return assessment;
}

} // namespace core
