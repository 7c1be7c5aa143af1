#include "core/diagnosis/replicas/copied_replica.h"

#include <algorithm>

#include "core/storage/segment/lookup.h"

namespace core {

namespace {

/// Whether the last `bytes` of the segment are the beginning of one batch.
bool endsWithIncompleteBatch(const PartitionDir& files, const Segment& segment, std::uint64_t bytes)
{
    const Result<FileContent> log = openFile(files, segment.log.name);
    if (!log || bytes > log.value().size()) {
        return false;
    }
    const std::uint64_t pos = log.value().size() - bytes;
    const std::optional<BatchHeader> header = batchAt(log.value().bytes(), pos);
    return !header || header->end() > log.value().size();
}

bool copyExplainsHole(const SurveyedHole& hole, const PartitionDir& files, const CopyWindow& window)
{
    if (!window.explainsGap(hole.offsets)) {
        return false;
    }
    if (!hole.isCorrupt()) {
        return true;
    }

    // The bytes are an incomplete batch, or an old segment that overlaps the one that the cleaner has merged it into.
    const Segment* const segment = files.segmentOf(hole.offsets.from);
    const bool isTorn = segment != nullptr && window.wasWritten(segment->base) &&
                        segment->nextBase == hole.offsets.to &&
                        endsWithIncompleteBatch(files, *segment, hole.bytes.size);
    return isTorn || (hole.bytes.hasMisplacedBatches && window.wasCleaned());
}

bool copyExplainsEnd(const ReplicaState& state, const PartitionDir& files, const CopyWindow& window)
{
    const bool isTailWholeOrTorn =
        !state.tail.isCorrupt() || endsWithIncompleteBatch(files, files.segments.back(), state.tail.bytes.size);
    return isTailWholeOrTorn && window.explainsShortLog();
}

} // namespace

bool copyExplainsAllGaps(const ReplicaState& state, const PartitionDir& files, const CopyWindow& window)
{
    const auto isExplained = [&](const SurveyedHole& hole) { return copyExplainsHole(hole, files, window); };
    // The window judges retention by this broker's own clock and files. The other replicas know better.
    const bool lacksUnexpiredBeginning = state.earlyDeletion && state.earlyDeletion->isProven();
    return !state.absent && !lacksUnexpiredBeginning && std::ranges::all_of(state.holes, isExplained) &&
           copyExplainsEnd(state, files, window);
}

void leaveOutEffectsOfCopy(ReplicaState& state, const PartitionDir& files, const CopyWindow& window)
{
    // A broker may be about to create a directory that it lacks, but not one of which it has checkpointed records.
    state.running = !state.absent || state.formerEnd <= Offset{0};
    state.recoveryCut.reset();
    if (state.absent) {
        return;
    }

    // A replica must not seem to have the offsets of a hole that is taken out. So it begins behind the holes that
    // retention made, and ends before those that the copy cut off. The cleaner's are gaps like any other.
    const auto isExplained = [&](const SurveyedHole& hole) { return copyExplainsHole(hole, files, window); };
    const auto isAtWrittenEnd = [&](const SurveyedHole& hole) {
        const Segment* const segment = files.segmentOf(hole.offsets.from);
        return segment != nullptr && !window.wasDue(segment->base) && window.wasWritten(segment->base);
    };
    const bool hasOtherHoles = !std::ranges::all_of(state.holes, isExplained);
    for (const SurveyedHole& hole : state.holes) {
        if (hasOtherHoles || window.wasCleaned()) {
            break;
        }
        if (isAtWrittenEnd(hole)) {
            state.end = hole.offsets.from;
            break;
        }
        state.start = hole.offsets.to;
    }
    std::erase_if(state.holes, isExplained);

    if (copyExplainsEnd(state, files, window)) {
        state.tail = {};
    }
    state.formerEnd = state.end;
    state.indexAhead = false;
}

} // namespace core
