// A survey reads every batch of a partition's replicas to compare them. For each replica it has runs, which are
// sequences of intact batches, and holes, which are the missing or corrupt offsets that it treats as damage.
// `surveyed.files`, `partition.replicas` and `comparison.needs` share one index. A restore later fills the holes from
// other replicas, so a hole that is added or excused here changes what gets copied.
//
// The cleaner point is the offset below which a log is compacted, and a witness is a file or fact behind a range of an
// account. The case is everything that the user gave.

#include "core/diagnosis/replicas/replica_accounts.h"

#include <algorithm>

#include "core/diagnosis/offsets/log_beginning.h"
#include "core/diagnosis/offsets/make_account.h"
#include "core/diagnosis/replica_states/compare_replicas.h"

namespace core {

namespace {

/// The gaps from the last batch of a segment to the next segment that could be lost files: the replica's own cleaner
/// has not reached them, and they are no hole yet.
std::vector<OffsetSpan> uncleanedGapsBetweenSegments(const ReplicaFiles& replica, const ReplicaState& state)
{
    const std::optional<Offset>& cleanerPoint = replica.files.cleanerPoint;
    std::vector<OffsetSpan> gaps;
    auto run = replica.runs.begin();
    for (const Segment& segment : replica.files.segments) {
        // No segment follows the active one, so its gap is empty.
        OffsetSpan gap{segment.base, segment.nextBase.value_or(segment.base)};
        for (; run != replica.runs.end() && run->segment == segment.base; ++run) {
            gap.from = run->offsets.to;
        }

        // Below its cleaner point, a replica is expected to lack batches that a less compacted replica still has.
        // Copying those back could revive deleted keys, so such a gap is not considered here.
        const bool isUncleaned = !cleanerPoint || *cleanerPoint <= gap.from;

        // intactUntil() stops at the replica's next hole. If it gets past the gap, the survey has accepted the gap.
        const auto isNoHoleYet = [&] { return intactUntil(state, gap.from) >= gap.to; };
        if (!gap.empty() && isUncleaned && isNoHoleYet()) {
            gaps.push_back(gap);
        }
    }
    return gaps;
}

/// A batch in the gap shows that there are records to restore. A directory of an earlier topic with the same name
/// (`otherTopic`) has other records at those offsets, and shows nothing.
bool anyReplicaHasBatchIn(const SurveyedPartition& surveyed, OffsetSpan offsets)
{
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        if (!surveyed.comparison.needs[i].otherTopic && hasBatchIn(surveyed.files[i], offsets)) {
            return true;
        }
    }
    return false;
}

OffsetTally tallyOfRuns(const ReplicaFiles& replica)
{
    OffsetTally tally;
    for (const BatchRun& run : replica.runs) {
        tally.addIntact(run.segment, run.offsets);
    }
    return tally;
}

/// The parts of the replica's holes that are no new loss. Only tiered storage makes up for corrupt bytes. Missing
/// offsets can also have been given up in a repair, or be in files that were not sent.
std::vector<AccountRange> explainedPartsOfHoles(const ReplicaFiles& replica, const ReplicaState& state,
                                                const Case& openedCase, RemoteUploads& uploads,
                                                const Settings& settings, const RunContext& context)
{
    std::vector<OffsetSpan> corrupt;
    std::vector<OffsetSpan> missing;
    for (const SurveyedHole& hole : state.holes) {
        if (hole.isCorrupt()) {
            corrupt.push_back(hole.offsets);
        } else {
            missing.push_back(hole.offsets);
        }
    }

    std::vector<AccountRange> explained =
        explainCorruptOffsets(replica.files, OffsetSet(std::move(corrupt)), settings, uploads, context);
    if (!missing.empty()) {
        const std::vector<AccountRange> gaps = explainMissingOffsets(replica.files, OffsetSet(std::move(missing)),
                                                                     tallyOfRuns(replica), openedCase, context);
        explained.insert(explained.end(), gaps.begin(), gaps.end());
    }
    return explained;
}

/// A survey makes a hole of the offsets before the first segment if log-start-offset-checkpoint does not show that the
/// log is tiered, and after a crash that file can lag. Recorded uploads are the better proof. Without this, a restore
/// would copy records back that local retention has rightly deleted.
void excuseUploadedBeginning(ReplicaState& state, const PartitionDir& files, RemoteUploads& uploads,
                             const RunContext& context)
{
    if (state.holes.empty() || files.segments.empty() || state.start >= files.segments.front().base) {
        return;
    }
    const Offset localStart = std::min(tieredEndOf(files, uploads, context), files.segments.front().base);
    SurveyedHole& first = state.holes.front();
    if (first.offsets.from != state.start || localStart <= state.start) {
        return;
    }

    state.start = localStart;
    first.offsets.from = localStart;
    if (first.offsets.empty() && !first.isCorrupt()) {
        state.holes.erase(state.holes.begin());
    }
}

/// Looks up how far tiered storage has each replica's log, if offsets would otherwise count as lost or deleted. Returns
/// whether it has any of it.
bool addTieredEnds(SurveyedPartition& surveyed, RemoteUploads& uploads, const RunContext& context)
{
    const auto hasLoss = [](const ReplicaNeeds& needs) {
        return !needs.lost.empty() || (needs.outdated && needs.fills.empty());
    };
    if (std::ranges::none_of(surveyed.comparison.needs, hasLoss)) {
        return false;
    }

    bool foundAny = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        ReplicaFacts& facts = surveyed.partition.replicas[i].facts;
        facts.tieredEnd = tieredEndOf(surveyed.files[i].files, uploads, context);
        foundAny = foundAny || facts.tieredEnd > Offset{};
    }
    return foundAny;
}

} // namespace

void addMissingSegments(SurveyedPartition& surveyed, const RunContext& context)
{
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        ReplicaState& state = surveyed.partition.replicas[i];
        std::vector<OffsetSpan> gaps = uncleanedGapsBetweenSegments(surveyed.files[i], state);
        std::erase_if(gaps, [&surveyed](OffsetSpan gap) { return !anyReplicaHasBatchIn(surveyed, gap); });
        // The files of a live copy are from different moments, and a copy from --replica is never repaired.
        const bool isLiveCopy = state.running && surveyed.files[i].files.frozen == nullptr;
        if (gaps.empty() || isLiveCopy || state.isCopy()) {
            continue;
        }

        // The batches are read again, because the runs of a survey hide the gaps between them.
        const Account account = accountOfCompacted(surveyed.files[i].files, context);
        for (const OffsetSpan gap : gaps) {
            // The gap's first offset decides for all of it. The account calls only a later part missing if an index
            // shows that loss, and then the survey has made a hole of the gap already (isGapDoubtful()).
            const AccountRange* const range = account.at(gap.from);
            if (range != nullptr && range->state == OffsetState::Missing) {
                const auto isLater = [gap](const SurveyedHole& hole) { return hole.offsets.from >= gap.to; };
                state.holes.insert(std::ranges::find_if(state.holes, isLater), SurveyedHole{gap});
            }
        }
    }
}

void addMissingUploads(SurveyedPartition& surveyed, RemoteUploads& uploads, const Settings& settings,
                       const RunContext& context)
{
    if (!isTiered(settings)) {
        return;
    }
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        const PartitionDir& files = surveyed.files[i].files;
        ReplicaState& state = surveyed.partition.replicas[i];
        excuseUploadedBeginning(state, files, uploads, context);

        // The cluster metadata would only help to rule out tiering and compaction, and this log is known to be tiered.
        GapCauses causes = gapCausesOf(files, settings, /*cluster=*/nullptr);
        addUploads(causes, files, uploads, context);

        // If the uploads end at offset 100 and the first local segment begins at 150, then 100 to 149 are nowhere. The
        // account gives them as a range whose witness is the last upload.
        // Running brokers need no test here, unlike in addMissingSegments(): beginningOf() assumes that they have
        // uploaded more in the meantime, and gives no such range. Copies are not skipped either. Their hole lies before
        // their first segment, so it takes no batch away from what they can give.
        //
        // `state.start` is normally the base offset of the first segment. It is lower if the leader epochs or another
        // replica have shown a missing beginning, and then there is a hole for it already.
        for (const AccountRange& range : beginningOf(files, causes).ranges) {
            const bool wasNeverUploaded = range.witness(Witness::Kind::LastUpload) != nullptr;
            if (wasNeverUploaded && range.offsets.to == state.start) {
                state.holes.insert(state.holes.begin(), SurveyedHole{range.offsets});
                state.start = range.offsets.from;
            }
        }
    }
}

void explainHoles(SurveyedPartition& surveyed, const Case& openedCase, RemoteUploads& uploads, const Settings& settings,
                  const RunContext& context)
{
    bool explainedAny = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        // A copy from --replica only gives batches, so why it lacks others does not matter.
        ReplicaState& state = surveyed.partition.replicas[i];
        if (state.holes.empty() || state.isCopy()) {
            continue;
        }
        state.facts.explainedGaps =
            explainedPartsOfHoles(surveyed.files[i], state, openedCase, uploads, settings, context);
        explainedAny = explainedAny || !state.facts.explainedGaps.empty();
    }

    if (explainedAny) {
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
    if (addTieredEnds(surveyed, uploads, context)) {
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
}

} // namespace core
