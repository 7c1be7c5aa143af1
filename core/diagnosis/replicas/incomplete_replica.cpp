// Builds the finding replica-incomplete in three steps:
//   1. The facts. The message covers all damaged replicas of the partition, because one restore repairs them together.
//   2. The consequence, of which the first that applies is chosen: the quorum is affected, an election makes the
//      others discard records, records are lost on all replicas, or clients suffer while this replica leads.
//   3. Refinements of the cause and the fix. Where variants overlap, the last one wins, so their order matters.
// The texts of the variants are in core/diagnosis/catalogue/replica_rows.cpp.

#include "core/diagnosis/replicas/incomplete_replica.h"

#include <algorithm>

#include "core/diagnosis/replicas/missing_beginning.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Tells whether corrupt bytes stay at the end of the log, so that a follower appends behind them. A clean shutdown
/// skips log recovery, and recovery itself keeps valid batches, wherever they belong.
/// Even after a clean shutdown, Kafka recovers a segment that has no offset index, and then `recoveryCut` is set.
bool keepsCorruptTail(const ReplicaState& state)
{
    const bool skipsRecovery = !state.recoveryCut && state.cleanShutdown.has_value();
    return state.tail.isCorrupt() && (skipsRecovery || state.tail.survivesRecovery());
}

/// Tells whether something wrong stays in the replica, however much it fetches.
/// `extraKeys` are keys that another replica lacks. Here they count even if it is not proven that the others deleted
/// them, whereas holdsKeysOthersDeleted() demands that proof.
bool keepsDamageDespiteFetching(const ReplicaState& state)
{
    return state.extraKeys || keepsCorruptTail(state) ||
           std::ranges::any_of(state.holes, &SurveyedHole::survivesRecovery);
}

/// Returns the offsets that the replica lacks through damage. A running one may end before the others only because it
/// was read or copied before them.
OffsetSet damagedOffsetsOf(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const OffsetSpan beyondEnd{state.end, compared.comparison().end};
    const bool isMerelyBehind = state.running && !state.tail.isCorrupt() && beyondEnd.from < beyondEnd.to;
    if (!isMerelyBehind || compared.firstLackedBy(replica) >= state.end) {
        return compared.lackedBy(replica);
    }
    return compared.lackedBy(replica) - OffsetSet(std::vector<OffsetSpan>{beyondEnd});
}

/// Tells whether log recovery takes records from this replica that the others have lost, so that none can give them
/// back. Another follower may start too, and then keeps only what its own log recovery leaves.
bool truncatesOnlyCopy(const ComparedPartition& compared, std::size_t replica)
{
    const ReplicaState& state = compared.state(replica);
    const OffsetSet truncated =
        intactOffsetsOf(state, compared.needs(replica)).from(state.recoveryCut.value_or(state.end));

    OffsetSet neededByOthers;
    OffsetSet keptByOthers;
    for (std::size_t other = 0; other < compared.partition().replicas.size(); ++other) {
        if (other == replica) {
            continue;
        }
        const ReplicaState& peer = compared.state(other);
        const ReplicaNeeds& needs = compared.needs(other);
        const Offset keptBelow = needs.electable == false ? peer.recoveryCut.value_or(peer.end) : peer.end;
        neededByOthers = neededByOthers | damagedOffsetsOf(compared, other);
        keptByOthers = keptByOthers | intactOffsetsOf(peer, needs).below(keptBelow);
    }
    return !(commonOffsets(truncated, neededByOthers) - keptByOthers).empty();
}

/// Replicas that lack the same offsets.
struct DamagedPlace {
    OffsetSet offsets;
    std::vector<std::size_t> replicas;
};

std::vector<DamagedPlace> damagedPlacesOf(const ComparedPartition& compared)
{
    std::vector<DamagedPlace> places;
    for (const std::size_t replica : compared.damagedReplicas()) {
        const OffsetSet offsets = damagedOffsetsOf(compared, replica);
        const auto same = std::ranges::find(places, offsets, &DamagedPlace::offsets);
        if (same == places.end()) {
            places.push_back({.offsets = offsets, .replicas = {replica}});
        } else {
            same->replicas.push_back(replica);
        }
    }
    return places;
}

struct DamageWords {
    const char* atOnePlace;      // takes "offsets 5 to 9 on broker 1"
    const char* atSeveralPlaces; // takes "broker 1 (offsets 5 to 9) and brokers 2 and 3 (offset 20)"
};

/// The words say whether the records are corrupt or missing. They name both only if both occur.
DamageWords damageWordsFor(const ComparedPartition& compared)
{
    bool isAnyCorrupt = false;
    bool isAnyMissing = false;
    for (const std::size_t replica : compared.damagedReplicas()) {
        const ReplicaState& state = compared.state(replica);
        std::vector<SurveyedHole> holes = state.holes;
        holes.push_back(state.tail);

        std::vector<OffsetSpan> corrupt;
        for (const SurveyedHole& hole : holes) {
            isAnyCorrupt = isAnyCorrupt || hole.isCorrupt();
            if (hole.isCorrupt() && hole.offsets.from < hole.offsets.to) {
                corrupt.push_back(hole.offsets);
            }
        }
        const OffsetSet missing = damagedOffsetsOf(compared, replica) - OffsetSet(std::move(corrupt));
        isAnyMissing = isAnyMissing || !missing.empty();
    }

    if (isAnyCorrupt == isAnyMissing) {
        return {TR("Records are corrupt or missing at %1."), TR("Records are corrupt or missing on %1.")};
    }
    if (isAnyCorrupt) {
        return {TR("Records are corrupt at %1."), TR("Records are corrupt on %1.")};
    }
    return {TR("Records are missing at %1."), TR("Records are missing on %1.")};
}

/// Returns the sentence that says where the records are corrupt or missing.
Text damageSentence(const ComparedPartition& compared)
{
    const std::vector<DamagedPlace> places = damagedPlacesOf(compared);
    const bool isOnePlace = places.size() == 1;

    std::vector<Text> phrases;
    phrases.reserve(places.size());
    for (const DamagedPlace& place : places) {
        const TextArg offsets = arg::text(offsetsPhrase(place.offsets));
        const TextArg brokers = arg::text(compared.brokersPhrase(place.replicas));
        phrases.push_back(isOnePlace ? sentence(TR("%1 on %2"), {offsets, brokers})
                                     : sentence(TR("%1 (%2)"), {brokers, offsets}));
    }

    const DamageWords words = damageWordsFor(compared);
    return sentence(isOnePlace ? words.atOnePlace : words.atSeveralPlaces, {listPhrase(phrases)});
}

class IncompleteReplicaDraft {
public:
    IncompleteReplicaDraft(const ComparedPartition& compared, std::size_t replica)
        : compared_(compared)
        , replica_(replica)
        , state_(compared.state(replica))
        , needs_(compared.needs(replica))
        , lost_(compared.lostForGood())
        , firstLacked_(compared.firstLackedBy(replica))
        , draft_(compared.draftAbout(replica, "replica-incomplete", Severity::Wrong))
    {
    }

    FindingDraft build() &&
    {
        addFacts();
        pointAtCorruptSegment();
        describeConsequence();
        refineCauseAndFix();
        return std::move(draft_);
    }

private:
    /// Tells whether the title counts the records that an election discards, and compaction has left fewer of them than
    /// the offsets in the message suggest.
    bool countsCompactedRecords() const
    {
        const std::optional<Offset> cut = compared_.outcome().cutIfElected(replica_);
        return cut && *cut < compared_.partition().cleanedBelowOnAny() && !compared_.partition().isMetadataLog();
    }

    void addFacts()
    {
        Text intact = compared_.whereIntact(compared_.damagedReplicas());
        if (countsCompactedRecords()) {
            intact = sentence(TR("%1 The topic is compacted, so not every offset has a record."), {intact});
        }

        // A damaged replica gets no finding of its own about its keys, so this message names them.
        if (state_.holdsKeysOthersDeleted()) {
            intact = sentence(
                TR("%1 The replica on %2 also missed the tombstones of %3, so it still serves deleted values."),
                {intact, compared_.brokersPhrase({replica_}), compared_.keysPhrase(*state_.extraKeys)});
        }

        draft_.phrase("damage", damageSentence(compared_));
        draft_.phrase("intact", std::move(intact));
        draft_.fact("firstMissing", firstLacked_).fact("missingOffsets", damagedOffsetsOf(compared_, replica_).size());
    }

    /// Names the .log file if the first damage consists of corrupt bytes. Missing offsets are in no file.
    void pointAtCorruptSegment()
    {
        const SurveyedHole& firstDamage = state_.holes.empty() ? state_.tail : state_.holes.front();
        const auto nextSegment = std::ranges::upper_bound(state_.segments, firstLacked_);
        if (nextSegment != state_.segments.begin() && firstDamage.isCorrupt()) {
            draft_.segment = *std::prev(nextSegment);
            draft_.file = segmentFileName(*draft_.segment, ".log");
            draft_.variant("corrupt-bytes"); // deleted files are then no likely cause
        }
    }

    void describeConsequence()
    {
        if (compared_.partition().isMetadataLog()) {
            compared_.adviseOnMetadataLog(draft_, replica_);
        } else if (const std::optional<Offset> cut = compared_.outcome().cutIfElected(replica_)) {
            compared_.warnOfDiscard(draft_, replica_, lowestCutOfDamagedReplicas(*cut));
        } else if (!lost_.empty()) {
            describeLossOnAllReplicas();
        } else {
            describeRecoverableDamage();
            // A transaction marker is corrupt on all replicas, but other files show its outcome, so it is not in
            // `lost_`. If that is all that the replica lacks, the fix is to write the marker again, and not to copy.
            if (compared_.hasRewritableMarkers() && needs_.fills.empty()) {
                draft_.variant("marker");
            }
        }
    }

    /// Returns the lowest offset to which the election of any damaged replica makes the others truncate. The message is
    /// about all damaged replicas, so it counts the records that the worst of these elections discards.
    Offset lowestCutOfDamagedReplicas(Offset ownCut) const
    {
        Offset lowest = ownCut;
        for (const std::size_t each : compared_.damagedReplicas()) {
            lowest = std::min(lowest, compared_.outcome().cutIfElected(each).value_or(lowest));
        }
        return lowest;
    }

    void nameLostOffsets()
    {
        draft_.phrase("lost", offsetsPhrase(lost_)).fact("lostOffsets", lost_.size());
        hasNamedLostOffsets_ = true;
    }

    void describeLossOnAllReplicas()
    {
        draft_.severity = Severity::Loss;
        nameLostOffsets();
        draft_.plural(lost_.size());
        // "lost-here" leaves open that a replica outside the case has the records.
        const bool isFinal = compared_.partition().hasAllReplicas();
        draft_.variant(isFinal ? "lost" : "lost-here");
        if (lost_.first() < compared_.partition().cleanedBelowOnAny()) {
            draft_.variant(isFinal ? "lost-at-most" : "lost-here-at-most");
        }

        // A follower cannot fetch past its leader's corrupt batch. If that is at offset 100 of 500, the follower ends
        // at 100 and looks intact. An operator who copied it over the corrupt leader would lose all later records, so
        // the finding warns of that. If no replica has anything after offset 100, there is nothing to warn of.
        std::vector<std::size_t> stuck;
        for (std::size_t each = 0; each < compared_.partition().replicas.size(); ++each) {
            const ReplicaState& other = compared_.state(each);
            const bool endsAtTheLoss = !other.lostItsEnd() && other.end == lost_.first();
            if (endsAtTheLoss && other.end < compared_.comparison().end) {
                stuck.push_back(each);
            }
        }
        if (!stuck.empty()) {
            draft_.variant("stuck").phrase("stuck", compared_.brokersPhrase(stuck)).fact("offset", lost_.first());
        }
    }

    /// Tells whether the replica becomes whole as a follower. Replication only appends, so all that it lacks must lie
    /// beyond the end that log recovery leaves. It must also be certain to follow, since a leader fetches nothing.
    /// describeConsequence() has only ruled out the elections of stopped brokers, and this replica may be running.
    bool fetchesWhatItLacks() const
    {
        const Offset endAfterRecovery = state_.recoveryCut.value_or(state_.end);
        const bool cannotBeElected = needs_.electable == false; // as opposed to unknown
        return firstLacked_ >= endAfterRecovery && cannotBeElected && !keepsDamageDespiteFetching(state_);
    }

    /// No record is lost for good and no election discards any, so this says what clients see until the restore.
    void describeRecoverableDamage()
    {
        const bool lacksOnlyItsEnd = firstLacked_ >= state_.end;
        const auto firstCorrupt = std::ranges::find_if(state_.holes, &SurveyedHole::isCorrupt);
        const auto firstForeign = std::ranges::find_if(state_.holes, &SurveyedHole::holdsForeignBatches);
        const std::string& name = compared_.partition().name;

        if (lacksOnlyItsEnd && keepsCorruptTail(state_)) {
            // The replica fetches its end again, but appends it behind the corrupt bytes, which stay in the log.
            draft_.variant("corrupt").fact("offset", state_.end);
        } else if ((lacksOnlyItsEnd || fetchesWhatItLacks()) && !truncatesOnlyCopy(compared_, replica_)) {
            // `lacksOnlyItsEnd` needs no test of electability, because only a stopped replica is known to have lost its
            // end. If its election would discard records, describeConsequence() has chosen that warning instead.
            draft_.severity = Severity::Degraded;
            draft_.variant("follower");
            if (!needs_.tiered.empty()) { // the other replicas lack these records too
                draft_.variant("follower-tiered");
                if (needs_.fills.empty()) {
                    draft_.variant("follower-only-tiered");
                }
            }
        } else if (firstForeign != state_.holes.end() && !compared_.details().withSpoiledBatches.contains(replica_)) {
            draft_.variant("foreign").fact("offset", firstForeign->offsets.from);
        } else if (name.starts_with(kOffsetsTopic)) { // the two internal topics are read by coordinators, not consumers
            describeAffectedGroups();
        } else if (name.starts_with(kTransactionTopic)) {
            draft_.variant("transactions");
        } else if (firstCorrupt != state_.holes.end()) {
            draft_.variant("corrupt").fact("offset", firstCorrupt->offsets.from);
        } else {
            describeGap();
        }

        if (lacksOldestSegments(state_) && !needs_.fills.empty()) {
            describeMissingBeginning(draft_, compared_, replica_);
        }
    }

    void describeAffectedGroups()
    {
        std::vector<Text> groups;
        for (const std::string& group : compared_.details().groups) {
            groups.push_back(sentence("%1", {arg::name(group)}));
        }
        if (groups.empty()) {
            draft_.variant("offsets");
        } else {
            draft_.variant("groups").phrase("groups", listPhrase(groups));
        }
    }

    /// Corrupt bytes stop a consumer, but it skips a gap without an error. So a gap is a loss although other replicas
    /// have the records.
    void describeGap()
    {
        draft_.severity = Severity::Loss;
        const RecordCount records = compared_.recordsOfHistoryAt(damagedOffsetsOf(compared_, replica_));
        draft_.variant("gap").plural(records.count());
        if (!records.isExact()) {
            draft_.variant("gap-at-most");
        }
    }

    void refineCauseAndFix()
    {
        // A damaged replica without holes lacks only its end. After an unclean shutdown, both variants blame unflushed
        // writes. But files that were copied from a running broker look the same. So if no other replica has the rest
        // either, "copied-or-lost" also asks the user to confirm that the brokers were stopped.
        //
        // A replica without any record keeps the general cause, which also names deleted files.
        const bool hasRecords = state_.end > state_.start;
        if (state_.hasCrashed() && state_.holes.empty() && hasRecords) {
            draft_.variant(needs_.fills.empty() ? "copied-or-lost" : "unclean-end");
        }

        // The consequence was about the quorum or an election, but the fix must still announce what it cannot restore.
        if (!lost_.empty() && !hasNamedLostOffsets_) {
            draft_.variant("partly");
            nameLostOffsets();
        }

        // Filling the holes would leave the deleted keys in place, so the fix is to copy an intact replica as a whole.
        // That fix announces no loss. If records are lost for good, the fix that names them must therefore stay.
        if (state_.holdsKeysOthersDeleted() && lost_.empty()) {
            draft_.variant("replace-whole");
        }

        // The same goes for the fix that leaves records to tiered storage.
        if (!needs_.tiered.empty() && lost_.empty()) {
            draft_.variant("tiered").fact("tieredOffsets", OffsetSet(needs_.tiered).size());
        }

        compared_.askForUnreadReplicas(draft_, lost_);
    }

    const ComparedPartition& compared_;
    const std::size_t replica_;
    const ReplicaState& state_;
    const ReplicaNeeds& needs_;
    const OffsetSet& lost_; // of the whole partition
    const Offset firstLacked_;
    FindingDraft draft_;
    bool hasNamedLostOffsets_ = false;
};

} // namespace

FindingDraft incompleteReplicaFinding(const ComparedPartition& compared, std::size_t replica)
{
    return IncompleteReplicaDraft(compared, replica).build();
}

} // namespace core
