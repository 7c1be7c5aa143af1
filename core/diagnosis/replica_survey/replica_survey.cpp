// A survey starts from what the replica's small files say (replica_glance.h), and corrects that in these steps:
//
//   1. Read all batches, and group the intact ones into runs (survey_runs.h).
//   2. If that has proven batches to be of another log, start again and take those for corrupt bytes.
//   3. Hold the leader epochs of the runs against leader-epoch-checkpoint, and drop what is wrong (survey_epochs.h).
//   4. Record what lies between the remaining runs as holes, and find the end of the log (survey_holes.h).
//   5. Find out whether rejected batches are those of segments that overlap (survey_overlap.h).
//
// A valid CRC does not make a batch intact. The CRC covers neither the base offset nor the leader epoch, and a page
// that a disk wrote to the wrong place has valid batches too. Steps 1 to 3 each catch one of these cases.

#include "core/diagnosis/replica_survey/replica_survey.h"

#include <algorithm>

#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/producers/cut_transactions.h"
#include "core/diagnosis/replica_survey/survey_epochs.h"
#include "core/diagnosis/replica_survey/survey_holes.h"
#include "core/diagnosis/replica_survey/survey_overlap.h"
#include "core/diagnosis/replica_survey/survey_runs.h"

namespace core {

namespace {

/// At its next start, the broker replaces segments with the .swap files, so the present ones are not the log.
bool awaitsSegmentSwap(const PartitionDir& partition)
{
    return std::ranges::any_of(partition.files,
                               [](const NamedFile& file) { return file.name.state == FileState::Swap; });
}

/// The offsets that lie within all the logs. A replica that merely starts or ends elsewhere gets the same digest there.
/// If a log end or a needed high watermark is unknown, the span is empty and all digests are equal. Nothing is copied
/// unchecked: the batches are still voted on if a replica has a hole, has diverged or is to be restored.
OffsetSpan offsetsWithinAllLogs(std::span<const ReplicaFiles> replicas)
{
    OffsetSpan common{.from = Offset{0}, .to = Offset{INT64_MAX}};
    for (const ReplicaFiles& replica : replicas) {
        const PartitionDir& files = replica.files;
        if (files.segments.empty()) {
            continue;
        }
        common.from = std::max(common.from, files.segments.front().base);
        common.to = std::min(common.to, glanceLogEnd(files).value_or(Offset{}));

        // A running broker can still truncate what is above its high watermark.
        const bool running = files.root->lock == LockState::Held;
        if (running) {
            common.to = std::min(common.to, files.highWatermark.value_or(Offset{}));
        }
    }
    return common;
}

/// A log without segments is taken to begin at 0, although its other files can show that retention had deleted more.
std::vector<AccountRange> deletedBeginningOfEmptyLog(const PartitionDir& files, const RunContext& context)
{
    const Offset logStart = accountOf(files, OffsetTally(), GapCauses(), context).logStart();
    if (logStart == Offset{0}) {
        return {};
    }
    return {{.offsets = {Offset{0}, logStart}, .state = OffsetState::Deleted}};
}

} // namespace

SurveyOptions surveyOptionsFor(std::span<const ReplicaFiles> replicas, const Settings& settings, Tri tiered)
{
    std::vector<const PartitionDir*> dirs;
    dirs.reserve(replicas.size());
    for (const ReplicaFiles& replica : replicas) {
        dirs.push_back(&replica.files);
    }
    return {.facts = factsOfPartition(dirs, settings, tiered), .digested = offsetsWithinAllLogs(replicas)};
}

std::optional<ReplicaState> surveyReplica(ReplicaFiles& replica, const SurveyOptions& options,
                                          const RunContext& context, const EarlierSurvey* earlier)
{
    const PartitionDir& files = replica.files;
    ReplicaState state = glanceReplica(files);
    state.facts = factsOfReplica(files, options.facts);

    if (files.segments.empty()) {
        state.facts.explainedGaps = deletedBeginningOfEmptyLog(files, context);
    }

    // A replica can be surveyed several times. Only what was learned about foreign batches carries over.
    replica.runs.clear();
    replica.digest = 0;
    replica.blocks.clear();
    replica.gaplessFrom = {};

    if (awaitsSegmentSwap(files)) {
        return std::nullopt;
    }
    std::optional<RejectedBatches> rejected = readBatchRuns(replica, state, options.digested, context, earlier);
    if (!rejected.has_value()) { // the log could not be read to its end
        return std::nullopt;
    }

    // Batches are proven foreign only at the end of their segment. By then their offsets may have displaced the log's
    // own batches from the runs.
    // So the survey starts again, and reads everything, to be safe. Each pass adds to `foreign`, so the recursion ends.
    if (!rejected->newlyForeign.empty()) {
        replica.foreign.insert(replica.foreign.end(), rejected->newlyForeign.begin(), rejected->newlyForeign.end());
        std::ranges::sort(replica.foreign);
        return surveyReplica(replica, options, context);
    }

    // This either moves the runs with a wrong epoch to `misplaced`, or replaces `state.epochs` with those of the runs.
    std::vector<SegmentPosition>& misplaced = rejected->misplaced;
    reconcileLeaderEpochs(state, replica.runs, misplaced);
    std::ranges::sort(misplaced);
    findHolesBetweenRuns(replica, state, misplaced);
    state.overlap = findSegmentOverlap(replica, state.facts, misplaced, context);

    // A transaction that began in tiered storage may have no batch in the local segments.
    // openBeforeFirstSegment() gives the transactions that were open at that point.
    state.transactional = state.transactional || !openBeforeFirstSegment(files).empty();

    // Only now is the end of the intact batches known, against which the other files can show a lost end.
    state.formerEnd = formerLogEndOf(files, state);
    if (const std::optional<AccountRange> open = openGapAfter(replica.openGaps, state.end)) {
        state.formerEnd = std::max(state.formerEnd, open->offsets.to);
    }
    state.indexAhead = isIndexAhead(files, state.end);
    return state;
}

} // namespace core
