// The steps go from cheap to expensive, so that healthy replicas with equal digests are not read a second time:
//
//   1. Compare the offsets and leader epochs (compareReplicas()).
//   2. In a compacted log, use the other replicas to tell the cleaner's gaps from lost segments.
//   3. If anything is wrong, or beyond the digests, let the replicas vote on their batch headers (replica_vote.h). A
//      replica that loses is surveyed again, and its foreign batches become holes.
//   4. Where the digests still differ, compare the records (record_differences.h). That also gives the verdicts on
//      keys, as holes or `extraKeys`.
//
// Each step that changes the holes of a replica repeats step 1, because the next one relies on its result.

#include "core/diagnosis/replicas/replica_contents.h"

#include <algorithm>

#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_survey/replica_vote.h"
#include "core/diagnosis/replicas/replica_accounts.h"

namespace core {

namespace {

/// A foreign batch is a valid batch of another log, which a disk wrote to the wrong place. One can hide another. If a
/// foreign batch with offset 9000 lies after offset 199, the survey rejects the batches that follow it, because their
/// offsets go backwards. The first vote removes 9000, and only the second sees those batches, which may include another
/// foreign one. The limit is only cautious, as each vote reads the logs again.
constexpr int kMostVotes = 3;
constexpr Offset kVoteOnWholeLog{0};

class ContentComparer {
public:
    ContentComparer(SurveyedPartition& surveyed, const SurveyOptions& options, const RunContext& context)
        : surveyed_(surveyed)
        , replicas_(surveyed.partition.replicas)
        , options_(options)
        , context_(context)
    {
    }

    std::vector<ContentConflict> run()
    {
        compareOffsetsAndEpochs();
        if (surveyed_.comparison.needs.size() < 2) { // there is only one replica, or all are absent
            return {};
        }

        if (isAnyReplicaCompacted(surveyed_, options_)) {
            addMissingSegments(surveyed_, context_);
            dropHolesAcceptedElsewhere();
            compareOffsetsAndEpochs();
        }

        const bool votesOnWholeLog = needsVoteOnWholeLog();
        if (votesOnWholeLog) {
            outvoteForeignBatches(kVoteOnWholeLog);
        } else if (needsVoteBeyondDigests()) {
            outvoteForeignBatches(options_.digested.to);
        }

        // A conflict of records is the only sign of foreign batches in an undamaged compacted log, so it gets its vote
        // afterwards.
        std::vector<ContentConflict> conflicts = judgeRecordDifferences(surveyed_, options_, context_);
        if (!votesOnWholeLog && !conflicts.empty() && outvoteForeignBatches(kVoteOnWholeLog)) {
            conflicts = judgeRecordDifferences(surveyed_, options_, context_);
        }
        return conflicts;
    }

private:
    void compareOffsetsAndEpochs() { surveyed_.comparison = compareReplicas(surveyed_.partition); }

    /// Say no replica of a compacted log has offsets 100 to 149, and the known cleaner points are lower, as when the
    /// cleaner's checkpoint has lost its entry. Broker 1 has a segment that begins at 150, so the gap looks like a
    /// missing file, and its survey makes a hole of it. Broker 2 rolled its segments elsewhere and has the gap inside
    /// one, so its survey accepts it as compaction. The logs are the same, so broker 1's hole is dropped. Otherwise
    /// those offsets would be reported as lost.
    void dropHolesAcceptedElsewhere()
    {
        // Corrupt bytes may have held the batches that all replicas seem to lack. Giving up for corrupt bytes anywhere
        // in the log is only cautious. But a narrower test must still keep the corrupt holes themselves, which the loop
        // below does not tell from the others.
        const auto hasCorruptBytes = [](const ReplicaState& replica) {
            return std::ranges::any_of(replica.holes, &SurveyedHole::isCorrupt);
        };
        if (std::ranges::any_of(replicas_, hasCorruptBytes)) {
            return;
        }

        for (ReplicaState& replica : replicas_) {
            // isAcceptedGapElsewhere() reads this replica's holes too, so they must not change meanwhile.
            std::vector<SurveyedHole> holes = replica.holes;
            std::erase_if(holes, [this](const SurveyedHole& hole) { return isAcceptedGapElsewhere(hole.offsets); });
            replica.holes = std::move(holes);
        }
    }

    /// Whether no replica has a batch at these offsets, and at least one has no hole there either.
    bool isAcceptedGapElsewhere(OffsetSpan gap) const
    {
        // Below a cleaner point, another replica may have compacted away what this one has lost. That the other has no
        // batch there then does not show that this one had none, so the hole stays.
        if (gap.from < surveyed_.partition.cleanedBelowOnAny()) {
            return false;
        }
        // If every replica has a hole here, all may have lost the same segment, and the hole stays too.
        const auto isIntactAcross = [gap](const ReplicaState& replica) {
            return intactUntil(replica, gap.from) >= gap.to;
        };
        const auto hasBatchThere = [gap](const ReplicaFiles& replica) { return hasBatchIn(replica, gap); };
        return std::ranges::any_of(replicas_, isIntactAcross) && std::ranges::none_of(surveyed_.files, hasBatchThere);
    }

    /// Foreign batches can show as a hole beside them, as a divergence, or only in the digest.
    bool needsVoteOnWholeLog() const
    {
        const auto hasHoles = [](const ReplicaState& replica) { return !replica.holes.empty(); };
        const auto hasDiverged = [](const ReplicaNeeds& needs) { return needs.divergedAt.has_value(); };
        if (std::ranges::any_of(replicas_, hasHoles) || std::ranges::any_of(surveyed_.comparison.needs, hasDiverged)) {
            return true;
        }
        // The digests of compacted replicas differ all the time, so those need corrupt bytes as a further sign.
        const auto endsInCorruptBytes = [](const ReplicaState& replica) {
            return !replica.running && replica.tail.isCorrupt();
        };
        const bool areDigestsTelling =
            !isAnyReplicaCompacted(surveyed_, options_) || std::ranges::any_of(replicas_, endsInCorruptBytes);
        return areDigestsTelling && digestsDiffer();
    }

    bool digestsDiffer() const
    {
        const std::uint64_t reference = surveyed_.files[surveyed_.comparison.reference].digest;
        return std::ranges::any_of(surveyed_.files, [reference](const ReplicaFiles& replica) {
            return !replica.runs.empty() && replica.digest != reference;
        });
    }

    /// The digests end with the shortest log. Say broker 1 ends at offset 100, and brokers 2 and 3 reach 200. The
    /// digests then miss a foreign batch at 150 on broker 2. If that were copied to broker 1, brokers 1 and 2 would
    /// outvote the intact broker 3. If only one replica goes beyond the digests, there is nothing to compare its
    /// batches with.
    bool needsVoteBeyondDigests() const
    {
        bool isRestoreDue = false;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            isRestoreDue = isRestoreDue || needsRestoring(surveyed_.partition, surveyed_.comparison, i);
        }
        // A running broker can still truncate those batches, so they only matter if a restore may copy them.
        const auto goesBeyondDigests = [&](const ReplicaState& replica) {
            return replica.end > options_.digested.to && (isRestoreDue || !replica.running);
        };
        return std::ranges::count_if(replicas_, goesBeyondDigests) > 1;
    }

    /// Votes on the batches from `from` on until no more turn out to be foreign. Returns whether any did.
    bool outvoteForeignBatches(Offset from)
    {
        bool foundAny = false;
        for (int vote = 0; vote < kMostVotes; ++vote) {
            const std::vector<std::size_t> outvoted = findForeignBatches(surveyed_, from, context_);
            if (outvoted.empty()) {
                break;
            }
            foundAny = true;
            for (const std::size_t replica : outvoted) {
                surveyAgain(replica);
            }
            compareOffsetsAndEpochs();
        }
        return foundAny;
    }

    /// Replaces the whole state of the replica, with its holes. An outvoted replica thus keeps only the holes that a
    /// survey finds by itself, and not those of step 2, findEarlyDeletions() and addMissingUploads(). Each of these
    /// takes a second fault in the same replica, which the next check finds once the foreign batches are replaced.
    void surveyAgain(std::size_t replica)
    {
        // A replica that could be read a moment ago and no longer can has no batches to give. The error is not reported
        // here. The replica counts as empty from now on, and can be chosen for a restore like any empty one.
        ReplicaState state = surveyReplica(surveyed_.files[replica], options_, context_).value_or(ReplicaState());

        // The caller of the first survey has set these, from more than the replica's own files.
        const ReplicaState& before = replicas_[replica];
        state.logDir = before.logDir;
        state.node = before.node;
        state.cleanShutdown = before.cleanShutdown;
        replicas_[replica] = std::move(state);
    }

    SurveyedPartition& surveyed_;
    std::vector<ReplicaState>& replicas_;
    const SurveyOptions& options_;
    const RunContext& context_;
};

} // namespace

std::vector<ContentConflict> compareContents(SurveyedPartition& surveyed, const SurveyOptions& options,
                                             const RunContext& context)
{
    return ContentComparer(surveyed, options, context).run();
}

} // namespace core
