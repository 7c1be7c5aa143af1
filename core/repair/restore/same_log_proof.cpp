// The batches of another partition or cluster are just as valid as the right ones, so their CRCs prove nothing. A
// source needs one of these proofs, of which the first that applies is taken:
//   1. The target is of an earlier topic of this name, and the source has the current topic ID.
//   2. The last batch that both have intact is identical.
//   3. The source has the same partition name and topic ID, and the same leader epochs as far as they can be compared.
//   4. The source has the same partition name, and the target has neither a batch nor a topic ID.
//
// `target` is a view of the whole survey: state() and needs() are the target's, and stateOf(), runsOf() and dirOf()
// give any replica by its index.

#include "core/repair/restore/same_log_proof.h"

#include <algorithm>

#include "core/repair/repair_work.h"
#include "core/replicas/epoch_history.h"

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

    // Both lists are walked backwards until two runs overlap.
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

/// Nothing if the batches decide nothing. Refuses if they prove that the logs differ.
std::optional<Text> proofByCommonBatch(const RestoreTarget& target, std::size_t source, const PieceLocator& locator)
{
    // The target has diverged or cannot be compared, and all that it could keep lies below the log start offset of the
    // others. Its whole log is then replaced, so its batches need not match the source's.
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
                ? CORE_TEXT("core", "%4 is the same log: it has the same topic ID and the same batch at offset %2 "
                                    "(leader epoch %1, CRC %3).")
                : CORE_TEXT("core",
                            "%4 is the same log: it has the same batch at offset %2 (leader epoch %1, CRC %3)."),
            {arg::number(batch.partitionLeaderEpoch), arg::offset(batch.lastOffset.value), arg::hex32(batch.crc),
             target.nameOf(source)});
    }

    // The log cleaner rewrites batches, so a difference only counts where it has not been on either replica.
    const Offset cleanedBelow =
        std::max(target.state().facts.cleanedBelow(), target.stateOf(source).facts.cleanedBelow());
    if (batch.lastOffset >= cleanedBelow) {
        refuse(sentence(CORE_TEXT("core", "%1 has other records at offset %2, so it is not the same log."),
                        {target.nameOf(source), arg::offset(batch.lastOffset.value)}));
    }
    return std::nullopt;
}

/// Whether the source starts where the target ends or later, and retention has removed the leader epochs that would
/// compare the two. A broker would not compare them either.
bool startsAfterTarget(const RestoreTarget& target, std::size_t source)
{
    const ReplicaState& other = target.stateOf(source);
    // The survey makes up epochs from the batches if the file is missing. Those always begin with the log, and show no
    // deletion, so the file must be there. A broker trims that file to its log start offset when it deletes segments.
    // If the file began earlier, it could still tell whether the two logs have one history.
    const bool knowsItsEpochs = target.dirOf(source).leaderEpochs && !other.epochs.empty();
    return target.state().end <= other.start && knowsItsEpochs && other.epochs.front().startOffset >= other.start;
}

/// Whether both know the leader epoch of the last offset before one of them ends or diverges, and it is the same.
bool agreeOnLastCommonEpoch(const ReplicaState& own, const ReplicaState& other)
{
    const Offset last = std::min({own.end, other.end, firstEpochConflict(own, other).value_or(other.end)}) + -1;
    return own.epochAt(last) && own.epochAt(last) == other.epochAt(last);
}

/// The weaker proof, for replicas without a batch that can be compared.
std::optional<Text> proofByNameAndTopicId(const RestoreTarget& target, std::size_t source)
{
    // The partitions of a topic share its ID, and can have the same epochs. Only the name tells them apart.
    if (target.dirOf(source).dir != target.dirOf(target.index).dir) {
        return std::nullopt;
    }
    const std::string& topicId = expectedTopicId(target);
    const bool targetIsEmpty = target.runsOf(target.index).empty();

    if (hasExpectedTopicId(target, source)) {
        // The leader epochs need not agree where they cannot be compared:
        //   - The target has no intact batch.
        //   - It is outdated: it ends before all sources start, and begins anew as a follower would.
        //   - It ends before or exactly where this source starts. Unlike an outdated target, it keeps its batches.
        //   - It keeps nothing, as proofByCommonBatch() explains.
        const bool hasNothingToCompare =
            targetIsEmpty || target.needs().outdated || startsAfterTarget(target, source) || target.keepsNothing();
        if (hasNothingToCompare) {
            return sentence(CORE_TEXT("core", "%2 is the same partition, with the topic ID %1."),
                            {arg::name(topicId), target.nameOf(source)});
        }
        // If the target drops its tail, the comparison of the replicas has already found by the epochs where they part.
        if (target.needs().mustReplaceDivergedEnd || agreeOnLastCommonEpoch(target.state(), target.stateOf(source))) {
            return sentence(
                CORE_TEXT("core", "%2 is the same partition, with the topic ID %1 and the same leader epochs."),
                {arg::name(topicId), target.nameOf(source)});
        }
    }

    if (targetIsEmpty && topicId.empty()) {
        return sentence(CORE_TEXT("core", "%1 is the same partition, and this replica has no batch to contradict it."),
                        {target.nameOf(source)});
    }
    return std::nullopt;
}

} // namespace

Text proveSameLog(const RestoreTarget& target, std::size_t source, const PieceLocator& locator)
{
    // When the target's log is written anew, its own intact batches are copied into it like any others. They need no
    // proof, but the plan shows a sentence for each source.
    if (source == target.index) {
        return sentence(CORE_TEXT("core", "The replica keeps these batches of its own."));
    }
    // Proof 1 needs no test here. A target of another topic ID only gets fills if the cluster metadata names the
    // current ID, so the assignment is there. And findFills() takes no replica of another topic ID as a source.
    if (target.needs().otherTopic) {
        return sentence(CORE_TEXT("core", "%2 has the current topic ID from the cluster metadata, %1."),
                        {arg::name(target.surveyed.partition.assignment->topicId), target.nameOf(source)});
    }
    if (const std::optional<Text> proof = proofByCommonBatch(target, source, locator)) {
        return *proof;
    }
    if (const std::optional<Text> proof = proofByNameAndTopicId(target, source)) {
        return *proof;
    }
    refuse(sentence(CORE_TEXT("core", "Nothing proves that %1 is the same log. Add a segment that overlaps with an "
                                      "intact one here, or put the files into a directory named %2 with their "
                                      "partition.metadata and leader-epoch-checkpoint."),
                    {target.nameOf(source), arg::path(target.dirOf(target.index).dir)}));
}

} // namespace core
