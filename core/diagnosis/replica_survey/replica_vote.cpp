// The vote has three steps:
//
//   1. The digests of the survey show where all replicas have the same batches. Segments there are not read again.
//   2. The other batch headers are read side by side, always the lowest offset first, as in a merge. A batch is
//      confirmed if any other replica has it too. Against the rest, each replica's BatchVoter collects evidence.
//   3. The evidence against each group of unconfirmed batches is weighed:
//        areOutvoted()   Two replicas agree against them, or they displace another's batches: foreign. For example, all
//                        other logs end at 500, and a batch with offset 9000 lies where those have 200 to 299.
//        areSuspect()    One replica contradicts them, and so do their own files, by corrupt bytes beside them or by
//                        leader-epoch-checkpoint: foreign, unless that replica is distrusted there too.
//        areDisputed()   One replica contradicts them, and no election explains that: they stay, marked as disputed.
//      Any other difference may come from an election, and is left to the comparison of leader epochs.
//
// Where replicas may differ, the caller votes on the whole log, and step 1 keeps that cheap. It passes a `from` above 0
// only if it has no doubt about the digested offsets, and several logs go on beyond them.
//
// A foreign batch has a valid CRC, but belongs to another log. The replica is surveyed again without it. A disputed
// batch stays in its log, but no restore copies it to another replica.
//
// A spoiled batch has a valid CRC over corrupt records. One intact copy outweighs any number of those, and they are
// then treated as foreign.

#include "core/diagnosis/replica_survey/replica_vote.h"

#include <algorithm>
#include <map>

#include "core/diagnosis/replica_survey/batch_voter.h"

namespace core {

namespace {

/// The digests of some replicas, block by block. A block is a fixed range of BlockDigest::kOffsets offsets. Digests
/// exist only for the offsets that lie within all the logs (`surveyed.digested`), since elsewhere they must differ. If
/// there are no such offsets, every batch lies outside them, and the two flags start as true.
class BlockDigestTable {
public:
    BlockDigestTable(const SurveyedPartition& surveyed, const std::vector<std::size_t>& replicas)
        : hasBatchesBefore_(surveyed.digested.empty())
        , hasBatchesAfter_(surveyed.digested.empty())
    {
        for (std::size_t column = 0; column < replicas.size(); ++column) {
            const ReplicaFiles& replica = surveyed.files[replicas[column]];
            for (const BatchRun& run : replica.runs) {
                hasBatchesBefore_ |= run.offsets.from < surveyed.digested.from;
                hasBatchesAfter_ |= run.offsets.to > surveyed.digested.to;
            }
            // A block has several parts if a segment ends in it. A digest is a sum of the hashes of batches, so the
            // parts add up to the same value wherever a replica has rolled its segments.
            for (const BlockDigest& part : replica.blocks) {
                std::vector<std::uint64_t>& row = digestsByBlock_[part.block];
                row.resize(replicas.size());
                row[column] += part.digest;
            }
        }
    }

    /// The offsets on which no vote is needed. The blocks on both sides of a difference are left to the vote, because
    /// it must see whether the logs agree again.
    OffsetSet agreedOffsets() const
    {
        std::vector<OffsetSpan> spans;
        for (const auto& [block, digests] : digestsByBlock_) {
            if (allAgreeOn(block - 1) && allAgreeOn(block) && allAgreeOn(block + 1)) {
                spans.push_back({Offset{block * BlockDigest::kOffsets}, Offset{(block + 1) * BlockDigest::kOffsets}});
            }
        }
        return OffsetSet(std::move(spans));
    }

private:
    /// The table must not be empty. Outside it, the replicas are known to agree only if none has a batch there.
    bool allAgreeOn(std::int64_t block) const
    {
        const auto& [firstBlock, firstDigests] = *digestsByBlock_.begin();
        if (block < firstBlock) {
            return !hasBatchesBefore_;
        }
        const auto& [lastBlock, lastDigests] = *digestsByBlock_.rbegin();
        if (block > lastBlock) {
            return !hasBatchesAfter_;
        }

        const auto found = digestsByBlock_.find(block);
        if (found == digestsByBlock_.end()) { // a precaution, which only costs reading the neighbouring blocks
            return false;
        }
        const std::vector<std::uint64_t>& digests = found->second;
        return std::ranges::all_of(digests, [&](std::uint64_t digest) { return digest == digests.front(); });
    }

    std::map<std::int64_t, std::vector<std::uint64_t>> digestsByBlock_; // with one digest for each replica
    // Whether a replica may have batches below or above the digested offsets:
    bool hasBatchesBefore_;
    bool hasBatchesAfter_;
};

/// The index of the first voter whose current batch has the lowest base offset. Nothing if all are at their end.
std::optional<std::size_t> voterWithLowestBatch(const std::vector<BatchVoter>& voters)
{
    std::optional<std::size_t> lowest;
    for (std::size_t i = 0; i < voters.size(); ++i) {
        const std::optional<BatchHeader>& batch = voters[i].current();
        if (batch && (!lowest || batch->baseOffset < voters[*lowest].current()->baseOffset)) {
            lowest = i;
        }
    }
    return lowest;
}

enum class SpoiledCopy : std::uint8_t { Neither, Own, Other };

/// Which of the two is corrupt while the other is intact, if the owner's current batch and `counterpart` are one write.
SpoiledCopy spoiledCopyOf(const BatchVoter& owner, const BatchVoter& other, const BatchHeader& counterpart)
{
    if (!differOnlyInContent(*owner.current(), counterpart)) {
        return SpoiledCopy::Neither;
    }
    const Tri isOwnSound = owner.hasSoundRecords(*owner.current());
    const Tri isOtherSound = other.hasSoundRecords(counterpart);
    if (isOwnSound == Tri::No && isOtherSound == Tri::Yes) {
        return SpoiledCopy::Own;
    }
    return isOwnSound == Tri::Yes && isOtherSound == Tri::No ? SpoiledCopy::Other : SpoiledCopy::Neither;
}

/// Step 2. Returns false if not all batches could be voted on.
bool voteOnAllBatches(std::vector<BatchVoter>& voters, const OffsetSet& agreed, Offset cleanedBelow,
                      const RunContext& context)
{
    // The counterparts of a batch are the batches of the other replicas that overlap its offsets.
    std::vector<const BatchHeader*> counterparts; // outside the loop, so that no batch allocates
    while (!context.stopRequested() && std::ranges::none_of(voters, &BatchVoter::failed)) {
        const std::optional<std::size_t> owner = voterWithLowestBatch(voters);
        if (!owner) {
            return true;
        }
        const BatchHeader& batch = *voters[*owner].current();

        // Segments end at different offsets, so the others may have skipped an agreed batch that this voter reads.
        VoterSet confirmers = coversAllOffsets(agreed, {batch.baseOffset, batch.nextOffset()}) ? kAllVoters : 0;
        VoterSet opponents = 0;
        bool othersHaveEnded = true;
        bool isSpoiled = false;
        counterparts.clear();
        for (std::size_t i = 0; i < voters.size(); ++i) {
            if (i == *owner) {
                continue;
            }
            BatchVoter& other = voters[i];
            other.noteBatchOfOther(*owner, batch); // voters know each other by their index in `voters`
            othersHaveEnded = othersHaveEnded && !other.current();
            if (const BatchHeader* const counterpart = other.counterpartOf(batch)) {
                const SpoiledCopy spoiled = spoiledCopyOf(voters[*owner], other, *counterpart);
                isSpoiled = isSpoiled || spoiled == SpoiledCopy::Own;
                const bool confirms = spoiled == SpoiledCopy::Other || mayBeSameBatch(batch, *counterpart);
                (confirms ? confirmers : opponents) |= onlyVoter(i);
                counterparts.push_back(counterpart);
            }
        }

        // Each call moves the voter on to its next batch.
        if (isSpoiled) {
            voters[*owner].rejectCurrentAsSpoiled();
        } else if (confirmers != 0) {
            voters[*owner].confirmCurrent(confirmers);
        } else {
            // A voter at its end can still have a counterpart: its last batch, which was voted on just before this one.
            // Without any, all other logs end before the batch. This replica may simply be the longest, or have a
            // misdirected page with high offsets. The flag makes doubtCurrent() tell these apart.
            const bool isBeyondOtherLogs = othersHaveEnded && counterparts.empty();
            voters[*owner].doubtCurrent(counterparts, opponents, isBeyondOtherLogs, cleanedBelow);
        }
    }
    return false;
}

/// The offsets at which a replica other than that of `voter` has batches that are outvoted or suspect.
OffsetSet offsetsDistrustedOnOthers(const std::vector<BatchVoter>& voters, const BatchVoter& voter)
{
    std::vector<OffsetSpan> distrusted;
    for (const BatchVoter& other : voters) {
        if (&other == &voter) {
            continue;
        }
        for (const UnconfirmedBatches& batches : other.unconfirmed()) {
            if (batches.areOutvoted() || batches.areSuspect()) {
                distrusted.push_back(batches.offsets);
            }
        }
    }
    return OffsetSet(std::move(distrusted));
}

/// Step 3, for the replica of one voter. Returns whether it has got new foreign batches.
bool recordResultOfVote(ReplicaFiles& replica, const BatchVoter& voter, const OffsetSet& distrustedOnOthers)
{
    bool foundForeign = !voter.spoiled().empty();
    replica.hasSpoiledBatches = replica.hasSpoiledBatches || foundForeign;
    replica.foreign.insert(replica.foreign.end(), voter.spoiled().begin(), voter.spoiled().end());

    std::vector<OffsetSpan> disputed;
    for (const UnconfirmedBatches& batches : voter.unconfirmed()) {
        // Suspect batches lose to a single other replica. If that replica's batches are suspect or outvoted at these
        // offsets too, nothing shows which is right, and both logs would lose their batches. So these stay.
        const OffsetSet offsets({batches.offsets});
        const auto areOthersTrustedThere = [&] { return offsets - distrustedOnOthers == offsets; };
        const bool losesToOneReplica = batches.areSuspect() && areOthersTrustedThere();
        if (batches.areOutvoted() || losesToOneReplica) {
            replica.foreign.push_back(batches.bytes);
            foundForeign = true;
        } else if (batches.areDisputed()) {
            disputed.push_back(batches.offsets);
        }
    }

    // The caller votes again after each new survey. Batches found foreign earlier are no longer in the runs, so their
    // list grows. Disputed batches take part in every vote, so the last result replaces the one before.
    replica.disputed = OffsetSet(std::move(disputed));
    if (foundForeign) {
        std::ranges::sort(replica.foreign);
    }
    return foundForeign;
}

} // namespace

std::vector<std::size_t> findForeignBatches(SurveyedPartition& surveyed, Offset from, const RunContext& context)
{
    // A replica has a vote if it is of the current topic and has an intact batch.
    std::vector<std::size_t> replicas;
    Offset cleanedBelow = {};
    for (std::size_t i = 0; i < surveyed.comparison.needs.size(); ++i) {
        if (!surveyed.comparison.needs[i].otherTopic && !surveyed.files[i].runs.empty()) {
            replicas.push_back(i);
            cleanedBelow = std::max(cleanedBelow, surveyed.partition.replicas[i].facts.cleanedBelow());
        }
    }

    const OffsetSet agreed = BlockDigestTable(surveyed, replicas).agreedOffsets();
    std::vector<BatchVoter> voters;
    voters.reserve(replicas.size());
    for (const std::size_t i : replicas) {
        // A voter keeps a counter for each other voter. Any upper bound on their number will do.
        const std::size_t mostVoters = surveyed.files.size();
        voters.emplace_back(i, surveyed.files[i], mostVoters, from, agreed);
    }
    if (voters.size() < 2 || !voteOnAllBatches(voters, agreed, cleanedBelow, context)) {
        return {};
    }

    std::vector<std::size_t> withNewForeignBatches;
    for (const BatchVoter& voter : voters) {
        if (recordResultOfVote(surveyed.files[voter.replica()], voter, offsetsDistrustedOnOthers(voters, voter))) {
            withNewForeignBatches.push_back(voter.replica());
        }
    }
    return withNewForeignBatches;
}

} // namespace core
