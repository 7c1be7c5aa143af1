// surveyCopies()
//   1. lists the files of the replica and of its copies, reads their batches, and reopens the losses that
//      were accepted earlier and that a copy can undo (accepted_losses.h),
//   2. supplies what the cluster metadata says among brokers: the current topic ID, and who has a replica,
//   3. takes from the options whether the user vouches that no other replica exists,
//   4. decides whether the copies are the whole partition or a part of it,
//   5. runs the same comparison as among brokers,
//   6. marks the holes that have an explanation in the case, such as tiered storage, and so are no damage.
//
// Three flags of PartitionReplicas tell the comparison (find_fills.cpp) and the restore how far to trust the copies:
//   - `copiesMayBePartial`, nearly always set: what the copies lack may well exist on a broker. So the restore does not
//     give up corrupt bytes that no copy replaces, and does not extend the log past a gap in the copies. Nor does it
//     discard a replica as outdated because the copies begin after its end.
//   - `noOtherCopies`: nobody has what the copies lack. That lifts the first two of those limits. The restore then
//     also lowers checkpoints that lie beyond the log end.
//   - `followsCopies`: where the replica has diverged from the copies, their batches replace its own.

#include "core/remedy/repair/planner/copy_survey.h"

#include <algorithm>

#include "core/broker/cleanup/remote_uploads.h"
#include "core/diagnosis/offsets/journaled_gaps.h"
#include "core/diagnosis/replica_survey/comparable_log.h"
#include "core/diagnosis/replicas/replica_accounts.h"
#include "core/diagnosis/replicas/replica_contents.h"
#include "core/remedy/repair/planner/accepted_losses.h"
#include "core/storage/segment/scrubbed.h"

namespace core {

namespace {

/// The index of the replica to restore in the survey. Its copies follow.
constexpr std::size_t kOwnReplica = 0;

/// The id of a broker that is never among the surveyed ones.
constexpr std::int32_t kBrokerNotAtHand = -1;

struct ReplicaWithCopies {
    std::vector<ReplicaFiles> files = {}; // the replica, and then its copies
    bool isAbsent = false;                // the replica's directory does not exist
};

/// Whether a copy starts where its partition does.
enum class CopyStart : std::uint8_t { Unknown, AtLogStart, Later };

Result<ReplicaWithCopies> listReplicaWithCopies(const CaseLogDir& logDir, const std::string& dir)
{
    ASSIGN_OR_RETURN(const auto root, readRoot(*logDir.directory));
    ASSIGN_OR_RETURN(const auto entry, logDir.directory->find(dir));

    ReplicaWithCopies listed{.isAbsent = !entry};
    ASSIGN_OR_RETURN(PartitionDir replica, listed.isAbsent ? absentPartition(logDir.directory, dir, root)
                                                           : glancePartition(logDir.directory, dir, root));
    listed.files.push_back({std::move(replica), logDir.directory->displayPath(dir)});

    for (const ReplicaCopy& copy : logDir.copies->at(dir)) {
        // `seglens scrub` replaces keys and values with filler, which must never be restored as real records.
        if (bringsFiller(copy.files, listed.files[kOwnReplica].files)) {
            return scrubbedSource(copy.shown);
        }
        listed.files.push_back({copy.files, copy.shown});
    }
    return listed;
}

/// Of copies that seem equally good, a restore takes the first. In a compacted log a missing segment leaves no visible
/// hole, so the copy with the most bytes goes first.
void putLargestCopyFirst(std::vector<ReplicaFiles>& replicaAndCopies)
{
    const std::span<ReplicaFiles> copies = std::span(replicaAndCopies).subspan(kOwnReplica + 1);
    std::ranges::stable_sort(copies, std::greater(), [](const ReplicaFiles& copy) { return copy.files.logBytes(); });
}

Error whyNotSurveyed(const ReplicaFiles& files, const RunContext& context)
{
    if (context.stopRequested()) {
        return Error{Errc::Cancelled, "stopped"};
    }
    return makeError(Errc::Refused, TR("%1 cannot be compared; run seglens check on it to see why"),
                     {arg::path(files.shown)});
}

/// Reads every batch of the replica and of its copies. `options` are those for the copies.
Result<std::vector<ReplicaState>> readReplicaAndCopies(ReplicaWithCopies& listed, std::size_t logDir,
                                                       const SurveyOptions& options, const RunContext& context)
{
    // Say that the leader epochs begin at offset 100 and the first segment is 500. While tiering is Unknown, the survey
    // can take 100 to 499 for offsets in tiered storage, and so for no hole. For the replica, Unknown therefore becomes
    // No: the offsets count as a hole, and are restored if a copy has them. The copies keep Unknown, since a copy may
    // be just a few segments, and a missing beginning is no damage there.
    SurveyOptions ownOptions = options;
    if (options.facts.tiered == Tri::Unknown) {
        ownOptions.facts.tiered = Tri::No;
    }

    std::vector<ReplicaState> states;
    for (std::size_t i = 0; i < listed.files.size(); ++i) {
        const bool isOwn = i == kOwnReplica;
        std::optional<ReplicaState> state;
        if (isOwn && listed.isAbsent) {
            state = ReplicaState{.absent = true};
        } else {
            state = surveyReplica(listed.files[i], isOwn ? ownOptions : options, context);
        }
        if (!state) {
            return whyNotSurveyed(listed.files[i], context);
        }

        // Without broker ids, elections play no part: whoever names a copy wants all that it has, whether this replica
        // can be elected or not.
        state->node.reset();
        state->logDir = isOwn ? logDir : ReplicaState::kCopy;
        states.push_back(std::move(*state));
    }
    return states;
}

/// Returns the ID of the topic to restore. A replica or copy with another one is of another topic with the same name.
std::string currentTopicId(const PartitionReplicas& partition, const Broker& broker, const Settings& settings,
                           const RepairRequest& request)
{
    // --topic-id comes first, because this broker's copy of the metadata may be as old as its replica.
    if (!request.topicId.empty()) {
        return request.topicId;
    }

    const std::string& ownId = partition.replicas[kOwnReplica].topicId;
    const std::optional<Assignment> inMetadata =
        broker.cluster ? assignmentOf(*broker.cluster, partition.name, settings) : std::nullopt;
    if (!inMetadata) {
        return ownId;
    }

    // Say that the topic was deleted and created again, and this broker's metadata log is older than its replica. The
    // replica then has the right ID, and the metadata has not. So the metadata overrules the replica only if a copy
    // agrees with it. The count includes the replica itself, but if that agrees, both IDs are the same anyway.
    const bool isConfirmed = std::ranges::count(partition.replicas, inMetadata->topicId, &ReplicaState::topicId) > 0;
    return ownId.empty() || isConfirmed ? inMetadata->topicId : ownId;
}

/// Decides `noOtherCopies`: whether the restore may act as if no further replica had what the copies lack.
bool mayAssumeNoOtherCopies(const std::vector<ReplicaState>& states, const RepairRequest& request)
{
    if (request.acceptLoss) {
        return true;
    }
    // With --lossless, the assumption is made for the sake of transaction markers. Say that the only corrupt batch is a
    // COMMIT marker, and no copy has it. The restore can write it again if other files prove the outcome, but without
    // the assumption it would refuse before it tries, and ask for a further replica. If the bytes turn out to have held
    // records, --lossless still makes the restore refuse.
    const bool mayLackMarker =
        hasHolesOrLostEnd(states[kOwnReplica]) && std::ranges::any_of(states, &ReplicaState::transactional);
    return request.lossless && mayLackMarker;
}

/// Returns the index of the copy with the lowest first offset. Nothing if there is no copy.
std::optional<std::size_t> earliestCopy(const std::vector<ReplicaState>& states)
{
    std::optional<std::size_t> earliest;
    for (std::size_t i = kOwnReplica + 1; i < states.size(); ++i) {
        if (!earliest || states[i].start < states[*earliest].start) {
            earliest = i;
        }
    }
    return earliest;
}

/// Retention also removes the leader epochs of what it deletes. So if a leader epoch begins below the first segment of
/// a copy, the partition has earlier segments that were not copied.
CopyStart copyStartOf(const ReplicaState& copy, const PartitionDir& dirOfCopy)
{
    if (copy.epochs.empty()) {
        return CopyStart::Unknown;
    }
    if (copy.epochs.front().startOffset < copy.start) {
        return CopyStart::Later;
    }
    // Without leader-epoch-checkpoint, the epochs come from the copied batches, and say nothing about earlier ones.
    return dirOfCopy.leaderEpochs ? CopyStart::AtLogStart : CopyStart::Unknown;
}

/// Sets PartitionReplicas::copiesMayBePartial, and refuses to fill an empty replica with a known part of its partition.
/// Both depend on whether the earliest copy starts where the partition does.
Status judgeExtentOfCopies(SurveyedPartition& surveyed, const RepairRequest& request)
{
    PartitionReplicas& partition = surveyed.partition;
    partition.copiesMayBePartial = true;
    const std::optional<std::size_t> earliest = earliestCopy(partition.replicas);
    if (!earliest) {
        return Done{};
    }
    const ReplicaState& copy = partition.replicas[*earliest];
    const CopyStart start = copyStartOf(copy, surveyed.files[*earliest].files);

    // If the copy begins at offset 500, the filled replica would too. As leader, it would make the others delete what
    // they have below 500. Only the user can accept that, so it is not enough that `noOtherCopies` is assumed.
    const bool replicaIsEmpty = surveyed.files[kOwnReplica].runs.empty();
    if (replicaIsEmpty && start == CopyStart::Later && !request.acceptLoss) {
        return makeError(Errc::Refused,
                         TR("an empty replica needs a copy of the whole partition, but the copy provided lacks the "
                            "offsets before %1. If no replica has them, add --accept-loss"),
                         {copy.start});
    }

    // The copies count as whole replicas only where that is both proven and needed. If this replica ends at offset 100
    // and the partition now starts at 500, the replica is outdated and must begin anew, which only a whole copy can
    // justify. Elsewhere it is safer to treat them as partial: the restore then refuses to give up corrupt bytes that
    // the copies lack, and asks for a further replica.
    const bool replicaIsOutdated = start == CopyStart::AtLogStart && partition.replicas[kOwnReplica].end < copy.start;
    partition.copiesMayBePartial = !replicaIsOutdated;
    return Done{};
}

} // namespace

bool hasHolesOrLostEnd(const ReplicaState& replica)
{
    return !replica.holes.empty() || replica.lostItsEnd();
}

Result<SurveyedPartition> surveyCopies(const Case& subject, std::size_t logDir, const std::string& dir,
                                       const RepairRequest& request, const RunContext& context)
{
    ASSIGN_OR_RETURN(ReplicaWithCopies listed, listReplicaWithCopies(subject.logDirs()[logDir], dir));
    listed.files[kOwnReplica].openGaps = openGapsIn(subject, logDir, listed.files[kOwnReplica].files);

    const Broker& broker = subject.brokerOf(logDir);
    const Settings settings = broker.settingsOf(listed.files[kOwnReplica].files);
    PartitionDir& ownFiles = listed.files[kOwnReplica].files;
    ownFiles = comparableLogOf(std::move(ownFiles), settings, broker.running);
    // Only the metadata or the output of --describe (`settings.topics`) can show that a topic is not tiered.
    const bool topicSettingsKnown = broker.cluster != nullptr || settings.topics != nullptr;
    const SurveyOptions options = surveyOptionsFor(listed.files, settings, tieringOf(settings, topicSettingsKnown));
    if (options.facts.compacted) {
        putLargestCopyFirst(listed.files);
    }

    ASSIGN_OR_RETURN(std::vector<ReplicaState> states, readReplicaAndCopies(listed, logDir, options, context));
    SurveyedPartition surveyed;
    surveyed.files = std::move(listed.files);
    PartitionReplicas& partition = surveyed.partition;
    partition.name = surveyed.files[kOwnReplica].files.dir;
    partition.replicas = std::move(states);
    if (!reopenAcceptedLosses(surveyed, givenUpIn(subject, logDir, dir), options, context)) {
        return whyNotSurveyed(surveyed.files[kOwnReplica], context);
    }

    // No set of copies proves that every replica was read, so the partition is assigned to a broker that is not here.
    // That keeps hasAllReplicas() false unless `noOtherCopies` is set.
    partition.assignment = Assignment{.state = {.replicas = {kBrokerNotAtHand}, .isr = {}, .directories = {}},
                                      .topicId = currentTopicId(partition, broker, settings, request)};

    // Replacing a diverged end loses valid records, so it needs --accept-loss.
    partition.followsCopies = request.acceptLoss;
    partition.noOtherCopies = mayAssumeNoOtherCopies(partition.replicas, request);
    RETURN_IF_ERROR(judgeExtentOfCopies(surveyed, request));

    compareContents(surveyed, options, context);
    explainHoles(surveyed, subject, *uploadsIn(subject, broker), settings, context);
    return surveyed;
}

} // namespace core
