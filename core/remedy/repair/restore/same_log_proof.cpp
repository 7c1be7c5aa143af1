// The batches of another partition or cluster are just as valid as the right ones, so their CRCs prove nothing. A
// source needs one of these proofs, of which the first that applies is taken:
//   1. The target is of an earlier topic of this name, and the source has the current topic ID.
//   2. The last batch that both have intact is identical.
//   3. The source has the same partition name and topic ID, and the same leader epochs as far as they can be compared.
//   4. The source has the same partition name, and the target has neither a batch nor a topic ID.
//   5. Only .log files were moved away, and the time indexes that they have left in the target fit the source's.
//
// `target` is a view of the whole survey: state() and needs() are the target's, and stateOf(), runsOf() and dirOf()
// give any replica by its index.

#include "core/remedy/repair/restore/same_log_proof.h"

#include <algorithm>

#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/format/file_name.h"
#include "core/format/index.h"
#include "core/remedy/repair/repair_work.h"

namespace core {

namespace {

/// The batches that two replicas have at one offset.
struct CommonBatches {
    BatchHeader ofTarget;
    BatchHeader ofSource;
};

/// The batches at the last offset that both replicas have intact before their leader epochs differ.
std::optional<CommonBatches> lastCommonBatches(const RestoreTarget& target, std::size_t source,
                                               const PieceLocator& locator)
{
    const std::vector<BatchRun>& targetRuns = target.runsOf(target.index);
    const std::vector<BatchRun>& sourceRuns = target.runsOf(source);
    const Offset divergence = firstEpochConflict(target.state(), target.stateOf(source)).value_or(Offset{INT64_MAX});

    // Both lists are walked backwards until two runs overlap below the divergence. If two do not, the one that begins
    // later is dropped, since it cannot overlap an even earlier run of the other replica there.
    auto targetRun = targetRuns.rbegin();
    auto sourceRun = sourceRuns.rbegin();
    while (targetRun != targetRuns.rend() && sourceRun != sourceRuns.rend()) {
        const Offset last = std::min({targetRun->offsets.to, sourceRun->offsets.to, divergence}) + -1;
        if (last >= std::max(targetRun->offsets.from, sourceRun->offsets.from)) {
            const BatchHeader ofSource = locator.batchFrom({source, *sourceRun}, last);
            const BatchHeader ofTarget = locator.batchFrom({target.index, *targetRun}, last);
            return CommonBatches{.ofTarget = ofTarget, .ofSource = ofSource};
        }
        if (targetRun->offsets.from > sourceRun->offsets.from) {
            ++targetRun;
        } else {
            ++sourceRun;
        }
    }
    return std::nullopt;
}

/// The target's own topic ID, or else the one in the cluster metadata. Empty if neither is known.
const std::string& expectedTopicId(const RestoreTarget& target)
{
    const std::optional<Assignment>& assignment = target.surveyed.partition.assignment;
    return target.state().topicId.empty() && assignment ? assignment->topicId : target.state().topicId;
}

bool hasExpectedTopicId(const RestoreTarget& target, std::size_t source)
{
    const std::string& topicId = expectedTopicId(target);
    return !topicId.empty() && topicId == target.stateOf(source).topicId;
}

/// Proof 2. Returns nothing if the batches decide nothing, and refuses if they prove that the logs differ.
std::optional<Text> proofByCommonBatch(const RestoreTarget& target, std::size_t source, const PieceLocator& locator)
{
    // Say that the target diverged at offset 80, and the others have since deleted everything below 100. What it has
    // below 80 is deleted by now, and the rest is of another history. Its whole log is replaced, so its batches need
    // not match the source's. The same holds for a target that ends at 80 and whose leader epochs cannot be compared.
    if (target.keepsNothing()) {
        return std::nullopt;
    }
    const std::optional<CommonBatches> common = lastCommonBatches(target, source, locator);
    if (!common) {
        return std::nullopt;
    }

    const BatchHeader& batch = common->ofTarget;
    if (batch.lastOffset == common->ofSource.lastOffset && batch.crc == common->ofSource.crc) {
        return sentence(
            hasExpectedTopicId(target, source)
                ? TR("The source matches this replica: both have the same topic ID, and the same "
                     "batch at offset %2 (leader epoch %1, CRC %3).")
                : TR("The source matches this replica: both have the same batch at offset %2 (leader epoch %1, "
                     "CRC %3)."),
            {arg::number(batch.partitionLeaderEpoch), batch.lastOffset, arg::hex32(batch.crc)});
    }

    // The log cleaner rewrites batches, so a difference only counts where it has not been on either replica.
    const Offset cleanedBelow =
        std::max(target.state().facts.cleanedBelow(), target.stateOf(source).facts.cleanedBelow());
    if (batch.lastOffset >= cleanedBelow) {
        refuse(sentence(TR("%1 has different records at offset %2, so it is not the same log."),
                        {target.nameOf(source), batch.lastOffset}));
    }
    return std::nullopt;
}

/// Whether the source starts where the target ends or later, and has no leader epochs for the target's offsets. For
/// example, the target ends at 100, and retention has deleted the source's log below 100. A broker trims its
/// leader-epoch-checkpoint to the new log start offset, so nothing is left to compare, for a broker either.
bool startsAfterTarget(const RestoreTarget& target, std::size_t source)
{
    const ReplicaState& other = target.stateOf(source);
    // Without that file, the survey makes the epochs up from the batches. Those always begin with the first batch, so a
    // copy of a few late segments would pass for a log that retention has shortened. A broker's replica is no such
    // copy.
    const bool isAllOfItsLog = target.dirOf(source).leaderEpochs || !target.surveyed.partition.copiesMayBePartial;
    // A file that begins before the log may still cover the target's offsets, and must then be compared.
    const bool hasOnlyLaterEpochs = !other.epochs.empty() && other.epochs.front().startOffset >= other.start;
    return target.state().end <= other.start && isAllOfItsLog && hasOnlyLaterEpochs;
}

/// Returns the last offset before one of the replicas ends or diverges.
Offset lastCommonOffset(const ReplicaState& own, const ReplicaState& other)
{
    return std::min({own.end, other.end, firstEpochConflict(own, other).value_or(other.end)}) + -1;
}

/// Whether both know the leader epoch of this offset, and it is the same.
bool agreeOnEpochAt(const ReplicaState& own, const ReplicaState& other, Offset offset)
{
    return own.epochAt(offset) && own.epochAt(offset) == other.epochAt(offset);
}

/// Proofs 3 and 4, which are weaker. They are for replicas without a batch that can be compared.
std::optional<Text> proofByNameAndTopicId(const RestoreTarget& target, std::size_t source)
{
    // The partitions of a topic share its ID, and can have the same epochs. Only the name tells them apart.
    if (target.dirOf(source).dir != target.dirOf(target.index).dir) {
        return std::nullopt;
    }
    const std::string& topicId = expectedTopicId(target);
    const bool targetIsEmpty = target.runsOf(target.index).empty();

    if (hasExpectedTopicId(target, source)) {
        // The leader epochs need not agree where they cannot be compared. The cases overlap, and any one is enough.
        // With a source that starts at offset 100:
        //   - The target has no intact batch.
        //   - `outdated`: it ends at 80, before all sources start, and begins anew as a follower would.
        //   - startsAfterTarget(): it ends at exactly 100, so it is not outdated and can be continued. This also covers
        //     a target that ends at 80 while another source starts at 50.
        //   - keepsNothing(): it may reach to 120, but has diverged at 80. See proofByCommonBatch().
        const bool hasNothingToCompare =
            targetIsEmpty || target.needs().outdated || startsAfterTarget(target, source) || target.keepsNothing();
        // If a diverged end is replaced, the comparison of the replicas has found the divergence by the epochs, so they
        // are not compared again.
        if (hasNothingToCompare || target.needs().mustReplaceDivergedEnd) {
            return sentence(TR("The source is the same partition, with the topic ID %1."), {arg::name(topicId)});
        }

        const Offset last = lastCommonOffset(target.state(), target.stateOf(source));
        if (agreeOnEpochAt(target.state(), target.stateOf(source), last)) {
            return sentence(
                TR("The source is the same partition, with the topic ID %1 and the same leader epoch at offset %2."),
                {arg::name(topicId), last});
        }
    }

    // Proof 4: with neither a batch nor a topic ID, the name is all there is to go by.
    if (targetIsEmpty && topicId.empty()) {
        return sentence(
            TR("The source is the same partition, and this replica has no batches that could conflict with it."));
    }
    return std::nullopt;
}

/// Whether the target has a time index of this segment, whose last entry names a batch of the source and its time.
bool fitsIndexLeftBehind(const RestoreTarget& target, std::size_t source, Offset segment, const PieceLocator& locator)
{
    const TimeIndexView index(openFileOrEmpty(target.dirOf(target.index), segmentFileName(segment, ".timeindex")),
                              segment);
    const std::size_t entries = index.entries();
    if (entries == 0) {
        return false;
    }

    const TimeEntry last = index.at(entries - 1);
    return std::ranges::any_of(target.runsOf(source), [&](const BatchRun& run) {
        return run.segment == segment && run.offsets.from <= last.offset && last.offset < run.offsets.to &&
               locator.batchFrom({source, run}, last.offset).maxTimestamp == last.timestamp;
    });
}

/// Proof 5. One folder can have got the files of several partitions, so each segment must fit.
std::optional<Text> proofByIndexesLeftBehind(const RestoreTarget& target, std::size_t source,
                                             const PieceLocator& locator)
{
    const std::vector<Segment>& segments = target.dirOf(source).segments;
    const auto fits = [&](const Segment& each) { return fitsIndexLeftBehind(target, source, each.base, locator); };
    if (segments.empty() || !std::ranges::all_of(segments, fits)) {
        return std::nullopt;
    }
    return sentence(TR("The source matches this replica: its segments fit the time indexes that are still here."));
}

} // namespace

Text proveSameLog(const RestoreTarget& target, std::size_t source, const PieceLocator& locator)
{
    // When the target's log is written anew, its own intact batches are copied into it like any others. They need no
    // proof, but the plan shows a sentence for each source.
    if (source == target.index) {
        return sentence(TR("These are the replica's own batches, and they stay unchanged."));
    }
    // Proof 1 needs no test here. A target of another topic ID only gets fills if the cluster metadata names the
    // current ID, so the assignment is there. And findFills() takes no replica of another topic ID as a source.
    if (target.needs().otherTopic) {
        return sentence(TR("The source has the current topic ID from the cluster metadata, %1."),
                        {arg::name(target.surveyed.partition.assignment->topicId)});
    }
    if (const std::optional<Text> proof = proofByCommonBatch(target, source, locator)) {
        return *proof;
    }
    if (const std::optional<Text> proof = proofByNameAndTopicId(target, source)) {
        return *proof;
    }
    if (const std::optional<Text> proof = proofByIndexesLeftBehind(target, source, locator)) {
        return *proof;
    }
    refuse(sentence(TR("Nothing proves that %1 is a copy of this log. Add a segment that overlaps an "
                       "intact segment of this log, or put the files into a directory named %2 with their "
                       "partition.metadata and leader-epoch-checkpoint."),
                    {target.nameOf(source), arg::path(target.dirOf(target.index).dir)}));
}

} // namespace core
