#pragma once
// One replica's part in the vote on batches (replica_vote.h). A voter goes through the headers of its intact batches.
// It is told for each whether another replica confirms it, and collects the evidence against those that none does.

#include "core/base/tri.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/io/pages_behind.h"

namespace core {

/// False only if the headers prove that the batches of two replicas differ. So it is also true if compaction explains
/// the difference, and for any batch of magic 0 or 1, about which nothing is ever proven.
bool mayBeSameBatch(const BatchHeader& a, const BatchHeader& b);

/// Whether the headers are those of one write, although the CRCs differ. The bytes of one may then have changed before
/// its CRC was computed, which only the records show.
bool differOnlyInContent(const BatchHeader& a, const BatchHeader& b);

/// Whether `set` has all of `offsets`. Unlike the operators of OffsetSet, this allocates nothing.
bool coversAllOffsets(const OffsetSet& set, OffsetSpan offsets);

/// Adjacent batches of one replica that no other replica confirms, and the evidence against them.
///   The batches are   if                                                  and then they
///   unchallenged      the others merely lack them                         are forgotten
///   challenged        another replica has something else in their place   stay, as an election may explain that
///   disputed          no election explains the other batches              stay, but no restore copies them
///   suspect           they are disputed, and their replica's own files    are foreign, unless the rival is distrusted
///                     speak against them too (areSuspect())
///   outvoted          two replicas agree against them, or they displace   are foreign
///                     the batches that another replica has there
struct UnconfirmedBatches {
    SegmentSpan bytes = {};
    OffsetSpan offsets = {};

    // Evidence that the batches are wrong:
    bool followCorruptBytes = false;
    bool precedeCorruptBytes = false;
    bool contradicted = false;      // another replica has other batches at these offsets
    bool contradictedByTwo = false; // two other replicas do, and they agree with each other
    /// Their offsets are beyond all other logs and the replica's own checkpoints, but their bytes lie where the other
    /// logs have earlier batches.
    bool displaceOthersBatches = false;

    // Evidence that no election explains the difference:
    bool sameEpochAsOthers = false;         // one leader writes each offset only once
    bool checkpointSidesWithOthers = false; // the replica's own leader-epoch-checkpoint has the other batch's epoch
    bool logsAgreeLater = false;            // logs that have diverged never agree again

    /// Whether anything speaks against the batches. Otherwise the other replicas merely lack them.
    bool areChallenged() const { return contradicted || displaceOthersBatches; }
    /// Whether the replicas differ within one history, so that one of them must be damaged.
    bool areDisputed() const { return contradicted && noElectionExplains(); }
    /// Whether the other replicas prove the batches foreign.
    bool areOutvoted() const { return displaceOthersBatches || (contradictedByTwo && noElectionExplains()); }
    /// Whether the batches are disputed, and their replica's own files cast a second vote against them: corrupt bytes
    /// lie beside them, or leader-epoch-checkpoint contradicts them. If there are only two replicas, nothing else can
    /// decide a dispute.
    bool areSuspect() const;

private:
    bool noElectionExplains() const { return sameEpochAsOthers || checkpointSidesWithOthers || logsAgreeLater; }
};

/// A set of voters, with one bit for each index. Beyond 64 replicas, several share a bit.
using VoterSet = std::uint64_t;
inline constexpr VoterSet kAllVoters = UINT64_MAX;
constexpr VoterSet onlyVoter(std::size_t index)
{
    return VoterSet{1} << (index % 64);
}

class BatchVoter {
public:
    /// Starts with the first run of `files` that reaches beyond `from`, and skips segments that lie in `agreed`.
    /// `files` and `agreed` must outlive the voter. All voters have indexes below `mostVoters`.
    BatchVoter(std::size_t replica, const ReplicaFiles& files, std::size_t mostVoters, Offset from,
               const OffsetSet& agreed);

    /// The index of the replica in its SurveyedPartition.
    std::size_t replica() const { return replica_; }
    /// The next batch to be voted on, or nothing at the end of the log.
    const std::optional<BatchHeader>& current() const { return current_; }
    /// Whether a header could not be read again, or there are too many differences to keep.
    bool failed() const;
    /// The batches that are challenged, in order. The last entry may also be unchallenged.
    const std::vector<UnconfirmedBatches>& unconfirmed() const { return unconfirmed_; }

    /// This replica's batch that overlaps `batch`, or null. `batch` must be the lowest current batch of all voters.
    const BatchHeader* counterpartOf(const BatchHeader& batch) const;
    /// Tells this voter of a batch of the voter with the index `otherVoter`, as that batch is voted on.
    void noteBatchOfOther(std::size_t otherVoter, const BatchHeader& batch);

    /// Decodes the current batch, or a counterpart. Unknown if it is too large for that.
    Tri hasSoundRecords(const BatchHeader& batch) const;
    /// The batches whose records are corrupt under a valid CRC, while another replica has them intact.
    const std::vector<SegmentSpan>& spoiled() const { return spoiled_; }

    /// Moves on from the current batch, which is one of those.
    void rejectCurrentAsSpoiled();
    /// Moves on from the current batch, which these other voters have too.
    void confirmCurrent(VoterSet confirmers);
    /// Moves on from the current batch, which no other replica has. `rivals` are the batches of `opponents` at
    /// its offsets.
    /// `isBeyondOtherLogs` says that they all end before it. Below `cleanedBelow`, any replica may be compacted.
    void doubtCurrent(std::span<const BatchHeader* const> rivals, VoterSet opponents, bool isBeyondOtherLogs,
                      Offset cleanedBelow);

private:
    /// What lies in its segment between the current batch and the intact one before it.
    struct GapBeforeCurrent {
        Offset from = {};                              // the first offset that is skipped
        std::uint64_t corruptBytes = 0;                // that stand in the place of those offsets
        std::vector<std::uint64_t> bytesOnOthers = {}; // that each other voter has for those offsets
    };

    UnconfirmedBatches& addUnconfirmed(const BatchHeader& batch);
    void dropLastIfUnchallenged();
    void weighRivals(UnconfirmedBatches& batches, const BatchHeader& batch,
                     std::span<const BatchHeader* const> rivals) const;
    bool displacesOthersBatches(const BatchHeader& batch, Offset cleanedBelow) const;
    bool canSkip(const BatchRun& run) const;
    void openSegment(Offset base);
    void advance();

    std::size_t replica_;
    const ReplicaFiles* files_;
    const OffsetSet* agreed_;
    ReplicaState checkpoint_; // has only the epochs of leader-epoch-checkpoint, for epochAt()
    Offset checkpointedEnd_;

    // Where the voter is in the log:
    std::size_t run_ = 0;
    std::optional<Offset> segment_;
    FileContent log_;
    PagesBehind pages_{FileContent()};
    std::optional<BatchHeader> previous_;
    std::optional<FileContent> logOfPrevious_; // only if that is another than `log_`
    std::optional<BatchHeader> current_;
    GapBeforeCurrent gap_;
    bool unreadable_ = false;

    std::vector<SegmentSpan> spoiled_;
    std::vector<UnconfirmedBatches> unconfirmed_;
    std::size_t followedByConfirmed_ = 0; // so many of those, from the first on, have `logsAgreeLater`
    VoterSet opponents_ = 0;              // that have contradicted the others
};

} // namespace core
