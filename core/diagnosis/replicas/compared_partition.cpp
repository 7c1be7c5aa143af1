// The constructor finds the damaged replicas, and sorts the offsets that they lack and no replica has intact into
//   - transaction markers whose outcome other files show, so that a repair can write them again,
//   - corrupt batches that a repair can correct, such as those with one flipped bit,
//   - and the rest, which is lost for good.
// Only the rest is called a loss, so that a finding counts the same offsets as the plan of its repair. The other
// functions put this into sentences. The variants that they select are in core/diagnosis/catalogue/replica_rows.cpp.
//
// For example, offsets 10 to 39 are corrupt on broker 1, and 20 to 49 on broker 2. Both have 20 to 39 in `needs.lost`,
// and those are intact nowhere. If 20 is a marker that can be written again, and 21 to 29 are a batch with one flipped
// bit, then 30 to 39 are lost for good. The caller has found such markers and batches in the files (ReplicaDetails).

#include "core/diagnosis/replicas/compared_partition.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/find_fills.h"

namespace core {

namespace {

/// "2026-12-26 05:37 UTC". The evidence of the finding has the exact time.
std::string timeInMinutes(TimestampMs time)
{
    const std::string exact = englishTime(time.value);
    const std::size_t seconds = exact.rfind(':');
    return seconds == std::string::npos ? exact : exact.substr(0, seconds) + " UTC";
}

} // namespace

ComparedPartition::ComparedPartition(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                     const ReplicaDetails& details)
    : partition_(partition)
    , comparison_(comparison)
    , details_(details)
    , outcome_(outcomeOf(partition, comparison))
{
    OffsetSet withoutSource;
    for (std::size_t replica = 0; replica < comparison.needs.size(); ++replica) {
        if (isDamaged(replica)) {
            damaged_.push_back(replica);
            withoutSource = withoutSource | OffsetSet(needs(replica).lost);
        }
    }

    // A replica can have offsets intact and still be no source for them, as when it holds keys that the others deleted.
    // Those records are not lost.
    const OffsetSet intactNowhere = withoutSource - outcome_.intact;

    const OffsetSet rewritableMarkers = regainedOffsets(details.markers, intactNowhere);
    hasRewritableMarkers_ = !rewritableMarkers.empty();

    const OffsetSet withoutMarkers = intactNowhere - rewritableMarkers;
    correctable_ = commonOffsets(withoutMarkers, details.correctable);
    lostForGood_ = withoutMarkers - correctable_;
}

bool ComparedPartition::isDamaged(std::size_t replica) const
{
    // An absent replica, and one whose diverged end or overlapping log a restore replaces, have findings of their own.
    if (startsEmpty(replica) || needs(replica).mustReplaceDivergedEnd || needs(replica).mustReplaceOverlappingLog) {
        return false;
    }
    // The finding about damage offers a restore, so there must be one to offer. There is none for a follower that will
    // catch up by itself. Nor is there one for damage that a restore cannot help, such as a gap in the metadata log
    // that no node can fill. The check of the replica's own files reports that.
    if (!needs(replica).lacksAny() || !needsRestoring(partition_, comparison_, replica)) {
        return false;
    }

    // An outdated replica ends before the other logs start. It discards its whole log and fetches anew, so its holes do
    // not matter.
    const bool hasHole = !needs(replica).outdated && firstLackedBy(replica) < state(replica).end;

    // Not every replica that needs restoring is damaged. Say broker 1 is intact up to 90, the others end at 100, and
    // broker 1 can be elected. It needs restoring so that the others do not truncate, but it has lost nothing, and is
    // reported as behind.
    //
    // A metadata log is never restored for being behind, because voters compare their logs. So one that gets here
    // without a hole or a lost end is empty. It could vote for a node that lacks committed records, and therefore
    // counts as damaged.
    return hasHole || state(replica).lostItsEnd() || partition_.isMetadataLog();
}

OffsetSet ComparedPartition::lackedBy(std::size_t replica) const
{
    const ReplicaNeeds& lacks = needs(replica);
    return OffsetSet(lacks.lost) | OffsetSet(lacks.tiered) | filledOffsets(lacks);
}

Offset ComparedPartition::firstLackedBy(std::size_t replica) const
{
    const OffsetSet lacked = lackedBy(replica);
    return lacked.empty() ? state(replica).end : lacked.first();
}

RecordCount ComparedPartition::recordsAt(std::size_t replica, OffsetSpan offsets) const
{
    if (offsets.from >= state(replica).facts.cleanedBelow()) {
        return RecordCount(offsets.size());
    }
    if (!details_.countRecords) {
        return RecordCount(offsets.size(), CountBound::UpTo);
    }
    return RecordCount(details_.countRecords(replica, offsets));
}

/// Each replica is compacted on its own, so each has another number. That of the first which has them all is taken.
RecordCount ComparedPartition::recordsOfHistoryAt(const OffsetSet& offsets) const
{
    RecordCount total;
    for (const OffsetSpan& span : offsets.spans()) {
        RecordCount ofSpan = RecordCount::ofOffsets(span.size(), span.from >= partition_.cleanedBelowOnAny());
        for (std::size_t replica = 0; replica < partition_.replicas.size() && !ofSpan.isExact(); ++replica) {
            if (!needs(replica).otherTopic && hasIntact(replica, span)) {
                ofSpan = recordsAt(replica, span);
            }
        }
        total += ofSpan;
    }
    return total;
}

Text ComparedPartition::brokersPhrase(const std::vector<std::size_t>& replicas) const
{
    std::vector<std::int32_t> nodes;
    std::vector<Text> paths;
    for (const std::size_t replica : replicas) {
        paths.push_back(sentence("%1", {arg::name(details_.path(replica))}));
        if (const std::optional<std::int32_t>& node = state(replica).node) {
            nodes.push_back(*node);
        }
    }
    const bool knowsAllNodes = nodes.size() == replicas.size();
    return knowsAllNodes ? nodesPhrase(nodes) : listPhrase(paths);
}

Text ComparedPartition::keysPhrase(const ExtraKeys& keys) const
{
    const auto count = static_cast<std::int64_t>(keys.count);
    if (!details_.showsKeys || keys.firstKey.empty()) {
        return {{TR_N("%n keys (the first at offset %1)"), "%n key (at offset %1)"}, {keys.firstOffset}, count};
    }
    return {{TR_N("%n keys (the first is \"%2\" at offset %1)"), "%n key (\"%2\" at offset %1)"},
            {keys.firstOffset, arg::words(escapeName(keys.firstKey))},
            count};
}

/// Batches from where the replica has diverged do not count, because they are other records at the same offsets.
bool ComparedPartition::hasIntact(std::size_t replica, OffsetSpan offsets) const
{
    const Offset intactEnd = intactUntil(state(replica), offsets.from);
    const Offset endOfHistory = needs(replica).divergedAt.value_or(offsets.to);
    return std::min(intactEnd, endOfHistory) >= offsets.to;
}

/// Returns the replicas of which each has intact everything that `targets` can get back. A target needs no excluding,
/// because it lacks its own fills.
std::vector<std::size_t> ComparedPartition::completeSourcesFor(const std::vector<std::size_t>& targets) const
{
    std::vector<std::size_t> sources;
    for (std::size_t source = 0; source < partition_.replicas.size(); ++source) {
        const auto hasFill = [&](const ReplicaFill& fill) { return hasIntact(source, fill.offsets); };
        const auto completes = [&](std::size_t target) { return std::ranges::all_of(needs(target).fills, hasFill); };
        if (!needs(source).otherTopic && std::ranges::all_of(targets, completes)) {
            sources.push_back(source);
        }
    }
    return sources;
}

/// Says whether the other replicas have none, some or all of what `targets` lack.
Text ComparedPartition::whatOthersHave(const std::vector<std::size_t>& targets) const
{
    // These offsets are intact nowhere. Markers that can be written again are left out, since they hold no records.
    const OffsetSet recordsIntactNowhere = lostForGood_ | correctable_;

    const auto getsNothing = [this](std::size_t target) { return needs(target).fills.empty(); };
    if (std::ranges::all_of(targets, getsNothing)) {
        if (hasRewritableMarkers_ && recordsIntactNowhere.empty()) {
            return sentence(TR("Only transaction markers are affected, and other files show their outcome."));
        }
        return sentence(TR("No other replica has intact copies."));
    }

    // `targets` are either the damaged replicas or one replica that starts empty, so the first tells which. The offsets
    // that the sentence excepts depend on that:
    //   - For damaged replicas, they are `recordsIntactNowhere`.
    //   - For one that starts empty, that set can be too small, because it only covers what damaged replicas lack. Say
    //     broker 1 has lost its directory, its checkpoint shows a high watermark of 100, and broker 2 is intact but
    //     ends at 90. No replica counts as damaged, yet 90 to 99 are gone. outcome_.lost() has them, and has
    //     correctable offsets too, since those are not intact either.
    //   - But if damaged replicas have also lost offsets for good, the finding about the empty one names the same
    //     offsets as theirs, so that the two agree.
    const bool asksWholePartition = lostForGood_.empty() && startsEmpty(targets.front());
    const OffsetSet exceptions =
        (asksWholePartition ? outcome_.lost() : recordsIntactNowhere) | onlyInTieredStorage(targets);
    if (!exceptions.empty()) {
        return sentence(TR("Other replicas have intact copies, except for %1."), {offsetsPhrase(exceptions)});
    }

    const std::vector<std::size_t> sources = completeSourcesFor(targets);
    if (sources.empty()) { // the replicas are damaged at different offsets
        return sentence(TR("Every record is intact on at least one replica."));
    }

    std::vector<std::size_t> checked = sources;
    std::erase_if(checked, [this](std::size_t source) { return details_.partlyChecked.contains(source); });
    if (checked.empty()) {
        return sentence(TR("They should be on %1, whose files were not fully checked."), {brokersPhrase(sources)});
    }
    return sentence(TR("They are intact on %1."), {brokersPhrase(checked)});
}

Text ComparedPartition::whereIntact(const std::vector<std::size_t>& targets) const
{
    Text text = whatOthersHave(targets);
    if (const OffsetSet tiered = onlyInTieredStorage(targets); !tiered.empty()) {
        text = sentence(TR("%1 Tiered storage has %2."), {text, offsetsPhrase(tiered)});
    }
    if (!correctable_.empty()) {
        text = sentence(TR("%1 A repair can correct %2."), {text, offsetsPhrase(correctable_)});
    }
    return text;
}

OffsetSet ComparedPartition::onlyInTieredStorage(const std::vector<std::size_t>& targets) const
{
    OffsetSet tiered;
    for (const std::size_t target : targets) {
        tiered = tiered | OffsetSet(needs(target).tiered);
    }
    return tiered;
}

FindingDraft ComparedPartition::draftAbout(std::size_t replica, const char* id, Severity severity) const
{
    FindingDraft draft = draftOfLogDir(id, severity, partition_.name, /*file=*/{});
    draft.phrase("broker", brokersPhrase({replica}));
    return draft;
}

void ComparedPartition::warnOfDiscard(FindingDraft& draft, std::size_t replica, Offset cut) const
{
    draft.severity = Severity::Loss;

    // The checkpointed high watermarks lag, so records above them may have been acknowledged too.
    const OffsetSet discarded = outcome_.discardedFrom(cut);
    const OffsetSet acknowledged = discarded.below(outcome_.acknowledged);
    const RecordCount records = recordsOfHistoryAt(discarded);
    draft.variant(acknowledged.empty() ? "discard-unconfirmed" : "discard").plural(records.count());
    if (!acknowledged.empty() && acknowledged != discarded) {
        draft.variant(records.isExact() ? "discard-mixed" : "discard-mixed-at-most");
    } else if (!acknowledged.empty() && !records.isExact()) {
        draft.variant("discard-at-most");
    }

    // The callers have ruled out a replica that cannot be elected, so `electable` is either true or unknown. The
    // variant gives the time of the metadata, because the ISR may have changed since then (`asOf`). `rules` is
    // null without cluster metadata, as when the ISR comes from --describe.
    const bool isIsrKnown = needs(replica).electable.has_value();
    if (isIsrKnown && partition_.rules != nullptr && partition_.rules->asOf) {
        draft.variant("electable").fact("metadataTime", *partition_.rules->asOf);
        draft.fact("metadataMinute", timeInMinutes(*partition_.rules->asOf));
    }
}

/// Raft keeps all committed records only while a majority of the voters has them. A voter that is not in the case is
/// taken for intact, and a node that may be a voter is taken for one.
bool ComparedPartition::lacksMajorityOfVoters() const
{
    const std::optional<Assignment>& assignment = partition_.assignment;
    std::int64_t damagedVoters = 0;
    for (std::size_t replica = 0; replica < partition_.replicas.size(); ++replica) {
        const std::optional<std::int32_t>& node = state(replica).node;
        const bool mayVote = !assignment || !node || assignment->state.hasReplica(*node);
        if (mayVote && needsRestoring(partition_, comparison_, replica)) {
            ++damagedVoters;
        }
    }

    const std::int64_t voters = assignment ? std::ssize(assignment->state.replicas) : std::ssize(partition_.replicas);
    const std::int64_t intactVoters = voters - damagedVoters;
    return 2 * intactVoters <= voters;
}

void ComparedPartition::adviseOnMetadataLog(FindingDraft& draft, std::size_t replica) const
{
    if (lacksMajorityOfVoters()) {
        draft.severity = Severity::Loss;
        draft.variant("quorum");
        return;
    }

    // Log recovery truncates at corrupt bytes, and the node then fetches the rest. So does a node whose log is absent,
    // empty or short, and has no holes. But a node only fetches the end of its log, so a gap without corrupt bytes
    // stays, and stops it at startup.
    const bool recoversByItself = std::ranges::all_of(state(replica).holes, &SurveyedHole::isCorrupt);
    draft.severity = Severity::Degraded;
    draft.variant(recoversByItself ? "voter" : "voter-gap");
    if (recoversByItself && isDamaged(replica) && !state(replica).holes.empty()) {
        draft.variant("voter-corrupt");
    }
}

void ComparedPartition::askForUnreadReplicas(FindingDraft& draft, const OffsetSet& lost) const
{
    if (lost.empty() || !partition_.assignment || partition_.hasAllReplicas()) {
        return;
    }

    std::vector<std::int32_t> unread = partition_.assignment->state.replicas;
    for (const ReplicaState& each : partition_.replicas) {
        std::erase(unread, each.node);
    }
    draft.variant("ask-others").phrase("others", nodesPhrase(unread)).phrase("lost", offsetsPhrase(lost));
}

} // namespace core
