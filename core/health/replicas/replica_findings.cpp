#include "core/health/replicas/replica_findings.h"

#include <algorithm>
#include <set>

#include "core/base/escape.h"
#include "core/case/expected_replicas.h"
#include "core/format/file_name.h"
#include "core/health/dirs/root_check.h"

namespace core {

namespace {

Text spanPhrase(OffsetSpan span)
{
    return span.size() == 1 ? sentence(CORE_TEXT("core", "offset %1"), {arg::offset(span.from.value)})
                            : sentence(CORE_TEXT("core", "offsets %1 to %2"),
                                       {arg::offset(span.from.value), arg::offset((span.to + -1).value)});
}

class ReplicaReporter {
public:
    ReplicaReporter(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words)
        : partition_(partition)
        , replicas_(partition.replicas)
        , comparison_(comparison)
        , words_(words)
        , outcome_(outcomeOf(partition, comparison))
    {
        for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
            if (isDamaged(i)) {
                damaged_.push_back(i);
                lost_ = lost_ | OffsetSet(needs(i).lost);
            }
        }
        lost_ = lost_ - outcome_.intact;
        const OffsetSet regained = regainedOffsets(words.markers, lost_);
        markersProven_ = !regained.empty();
        lost_ = lost_ - regained;
        correctable_ = commonOffsets(lost_, words.correctable);
        lost_ = lost_ - correctable_;
    }

    void run(const ReplicaSink& sink) const
    {
        for (std::size_t i = 0; i < comparison_.needs.size(); ++i) {
            for (std::optional<FindingDraft> draft : {divergence(i), shortfall(i), keyDifference(i)}) {
                if (draft) {
                    sink(i, std::move(*draft).finish());
                }
            }
        }
    }

private:
    const ReplicaNeeds& needs(std::size_t i) const { return comparison_.needs[i]; }

    /// Not merely behind.
    bool isDamaged(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        if (startsEmpty(i) || needs(i).dropsTail) { // these have findings of their own
            return false;
        }
        if (!needs(i).lacksAny() || !needsRestoring(partition_, comparison_, i)) {
            return false;
        }
        const bool hasHole = !needs(i).outdated && firstLacked(i) < replica.end;
        return hasHole || replica.lostItsEnd() || partition_.isMetadataLog();
    }

    /// Then records above the checkpointed high watermarks can be acknowledged and still be discarded.
    bool electsUncleanly() const { return partition_.assignment && partition_.assignment->uncleanElection; }

    bool isOutOfSync(std::size_t i) const
    {
        const bool checkpointsLag =
            std::ranges::any_of(replicas_, [](const ReplicaState& each) { return !each.cleanShutdown; });
        return checkpointsLag && std::ranges::count(partition_.assignment->state.isr, replicas_[i].node) == 0;
    }

    bool startsEmpty(std::size_t i) const { return replicas_[i].absent || needs(i).otherTopic; }

    OffsetSet lacked(std::size_t i) const
    {
        std::vector<OffsetSpan> spans = needs(i).lost;
        std::ranges::transform(needs(i).fills, std::back_inserter(spans), &ReplicaFill::offsets);
        return OffsetSet(std::move(spans));
    }

    Offset firstLacked(std::size_t i) const { return lacked(i).empty() ? replicas_[i].end : lacked(i).first(); }

    /// Without log recovery, corrupt bytes stay at the end of the log, and the follower appends behind them. Recovery
    /// keeps valid batches too, wherever they belong.
    bool keepsItsTail(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        const bool skipsRecovery = !replica.recoveryCut && replica.cleanShutdown;
        return replica.tail.isCorrupt() && (skipsRecovery || replica.tail.survivesRecovery());
    }

    /// Something wrong stays in it, however much it fetches.
    bool keepsDamage(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        return replica.extraKeys || keepsItsTail(i) ||
               std::ranges::any_of(replica.holes, &SurveyedHole::survivesRecovery);
    }

    /// It cannot be elected, and all that it lacks or truncates at startup is at its end, where it fetches.
    bool fetchesWhatItLacks(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        return firstLacked(i) >= replica.recoveryCut.value_or(replica.end) && needs(i).electable == false &&
               !keepsDamage(i);
    }

    Text keysPhrase(const ExtraKeys& keys) const
    {
        const auto count = static_cast<std::int64_t>(keys.count);
        if (!words_.showsKeys || keys.key.empty()) {
            return {{CORE_TEXT_N("core", "%n keys (the first at offset %1)"), "%n key (at offset %1)"},
                    {arg::offset(keys.first.value)},
                    count};
        }
        return {{CORE_TEXT_N("core", "%n keys (the first is \"%2\" at offset %1)"), "%n key (\"%2\" at offset %1)"},
                {arg::offset(keys.first.value), arg::words(escapeName(keys.key))},
                count};
    }

    Text brokers(const std::vector<std::size_t>& some) const
    {
        std::vector<std::int32_t> nodes;
        std::vector<Text> paths;
        for (const std::size_t i : some) {
            paths.push_back(sentence("%1", {arg::name(words_.path(i))}));
            if (replicas_[i].node) {
                nodes.push_back(*replicas_[i].node);
            }
        }
        return nodes.size() == some.size() ? nodesPhrase(nodes) : listPhrase(paths);
    }

    /// The replicas that have intact everything that `targets` can get back.
    std::vector<std::size_t> completeDonors(const std::vector<std::size_t>& targets) const
    {
        std::vector<std::size_t> donors;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const auto has = [&](const ReplicaFill& fill) {
                return std::min(intactUntil(replicas_[i], fill.offsets.from),
                                needs(i).divergedAt.value_or(fill.offsets.to)) >= fill.offsets.to;
            };
            if (!needs(i).otherTopic && std::ranges::all_of(targets, [&](std::size_t target) {
                    return std::ranges::all_of(needs(target).fills, has);
                })) {
                donors.push_back(i);
            }
        }
        return donors;
    }

    Text whereIntact(const std::vector<std::size_t>& targets) const
    {
        return correctable_.empty()
                   ? onOtherReplicas(targets)
                   : sentence(CORE_TEXT("core", "%1 A repair can correct %2."),
                              {arg::text(onOtherReplicas(targets)), arg::text(offsetsPhrase(correctable_))});
    }

    /// The log of an absent replica may have been longer than any other.
    bool wasAloneInSync(std::size_t i) const
    {
        const auto isInSync = [this](const ReplicaState& each) {
            const ClusterPartition& state = partition_.assignment->state;
            return std::ranges::count(state.isr, each.node) + std::ranges::count(state.elr, each.node) > 0;
        };
        const auto vouches = [&](const ReplicaState& each) { return !each.absent && isInSync(each); };
        const bool mayHaveLed = replicas_[i].absent && partition_.assignment && !partition_.isMetadataLog();
        return mayHaveLed && partition_.isComplete() && std::ranges::none_of(replicas_, vouches);
    }

    Text onOtherReplicas(const std::vector<std::size_t>& targets) const
    {
        if (std::ranges::all_of(targets, [this](std::size_t i) { return needs(i).fills.empty(); })) {
            return sentence(
                markersProven_ && (lost_ | correctable_).empty()
                    ? CORE_TEXT("core", "These are transaction markers, and other files show their outcome.")
                    : CORE_TEXT("core", "No other replica has them intact."));
        }
        const OffsetSet lost = lost_.empty() && startsEmpty(targets.front()) ? outcome_.lost() : lost_ | correctable_;
        if (!lost.empty()) {
            return sentence(CORE_TEXT("core", "Other replicas have them intact, except for %1."),
                            {arg::text(offsetsPhrase(lost))});
        }
        const std::vector<std::size_t> donors = completeDonors(targets);
        return donors.empty() ? sentence(CORE_TEXT("core", "Every record is intact on at least one replica."))
                              : sentence(CORE_TEXT("core", "They are intact on %1."), {arg::text(brokers(donors))});
    }

    FindingDraft draftOf(const char* id, Severity severity, std::size_t i) const
    {
        FindingDraft draft = draftOfLogDir(id, severity, partition_.name, {});
        draft.phrase("broker", brokers({i}));
        return draft;
    }

    /// The consequence for a replica that can be elected although it lacks the end of the log.
    void warnOfDiscard(FindingDraft& draft, std::size_t i, Offset cut) const
    {
        const OffsetSet discarded = outcome_.intact.from(cut);
        const OffsetSet acknowledged = discarded.below(outcome_.acknowledged);
        draft.severity = Severity::Loss;
        draft.variant(acknowledged.empty() ? "discard-unconfirmed" : "discard");
        draft.plural((acknowledged.empty() ? discarded : acknowledged).size());
        if (needs(i).electable && partition_.rules != nullptr && partition_.rules->asOf) {
            draft.variant("electable").fact("metadataTime", *partition_.rules->asOf);
        }
    }

    void adviseOnMetadataLog(FindingDraft& draft, std::size_t replica) const
    {
        std::int64_t unusable = 0;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const bool votes = !partition_.assignment || !replicas_[i].node ||
                               partition_.assignment->state.hasReplica(*replicas_[i].node);
            unusable += votes && needsRestoring(partition_, comparison_, i) ? 1 : 0;
        }
        const std::int64_t voters =
            partition_.assignment ? std::ssize(partition_.assignment->state.replicas) : std::ssize(replicas_);
        const bool majority = 2 * (voters - unusable) <= voters;
        draft.severity = majority ? Severity::Loss : Severity::Degraded;
        const std::vector<SurveyedHole>& holes = replicas_[replica].holes;
        draft.variant(majority                                               ? "quorum"
                      : std::ranges::all_of(holes, &SurveyedHole::isCorrupt) ? "voter"
                                                                             : "voter-gap");
    }

    void describeHoles(FindingDraft& draft, std::size_t i) const
    {
        const std::vector<SurveyedHole>& holes = replicas_[i].holes;
        const auto corrupt = std::ranges::find_if(holes, &SurveyedHole::isCorrupt);
        const auto foreign = std::ranges::find_if(holes, &SurveyedHole::holdsForeignBatches);
        if (firstLacked(i) >= replicas_[i].end && keepsItsTail(i)) {
            draft.variant("corrupt").fact("offset", replicas_[i].end);
        } else if (firstLacked(i) >= replicas_[i].end || fetchesWhatItLacks(i)) {
            draft.severity = Severity::Degraded;
            draft.variant("follower");
        } else if (foreign != holes.end()) {
            draft.variant("foreign").fact("offset", foreign->offsets.from);
        } else if (partition_.name.starts_with(kOffsetsTopic)) {
            std::vector<Text> groups;
            for (const std::string& group : words_.groups) {
                groups.push_back(sentence("%1", {arg::name(group)}));
            }
            groups.empty() ? draft.variant("offsets") : draft.variant("groups").phrase("groups", listPhrase(groups));
        } else if (partition_.name.starts_with(kTransactionTopic)) {
            draft.variant("transactions");
        } else if (corrupt != holes.end()) {
            draft.variant("corrupt").fact("offset", corrupt->offsets.from);
        } else {
            draft.severity = Severity::Loss;
            draft.variant("gap").plural(lacked(i).size());
            if (!holes.empty() && !replicas_[i].segments.empty() &&
                holes.front().offsets.from < replicas_[i].segments.front()) {
                draft.variant("beginning");
            }
        }
    }

    void describeLoss(FindingDraft& draft) const
    {
        draft.severity = Severity::Loss;
        draft.phrase("lost", offsetsPhrase(lost_)).fact("lostOffsets", lost_.size()).plural(lost_.size());
        draft.variant(partition_.isComplete() ? "lost" : "lost-here");
        std::vector<std::size_t> stuck;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (!replicas_[i].lostItsEnd() && replicas_[i].end == lost_.first() && replicas_[i].end < comparison_.end) {
                stuck.push_back(i);
            }
        }
        if (!stuck.empty()) {
            draft.variant("stuck").phrase("stuck", brokers(stuck)).fact("offset", lost_.first());
        }
    }

    void askUnreadReplicas(FindingDraft& draft, const OffsetSet& lost) const
    {
        if (lost.empty() || !partition_.assignment || partition_.isComplete()) {
            return;
        }
        std::vector<std::int32_t> others = partition_.assignment->state.replicas;
        for (const ReplicaState& each : replicas_) {
            std::erase(others, each.node);
        }
        draft.variant("ask-others").phrase("others", nodesPhrase(others));
        if (!draft.evidence.find("lost")) {
            draft.phrase("lost", offsetsPhrase(lost));
        }
    }

    Text withDeletedKeys(const Text& text, std::size_t i) const
    {
        return !replicas_[i].hasDeletedKeys()
                   ? text
                   : sentence(CORE_TEXT("core", "%1 This replica also has %2 that the others have deleted."),
                              {arg::text(text), arg::text(keysPhrase(*replicas_[i].extraKeys))});
    }

    FindingDraft incomplete(std::size_t i) const
    {
        FindingDraft draft = draftOf("replica-incomplete", Severity::Wrong, i);
        std::vector<Text> places;
        std::optional<Offset> lowestCut;
        for (const std::size_t each : damaged_) {
            places.push_back(sentence(CORE_TEXT("core", "%1 on %2"),
                                      {arg::text(offsetsPhrase(lacked(each))), arg::text(brokers({each}))}));
            if (const std::optional<Offset> cut = outcome_.cutIfElected(each)) {
                lowestCut = std::min(lowestCut.value_or(*cut), *cut);
            }
        }
        draft.phrase("places", listPhrase(places)).phrase("intact", withDeletedKeys(whereIntact(damaged_), i));
        draft.fact("firstMissing", firstLacked(i)).fact("missingOffsets", lacked(i).size());
        const ReplicaState& replica = replicas_[i];
        const auto next = std::ranges::upper_bound(replica.segments, firstLacked(i));
        if (next != replica.segments.begin() &&
            (replica.holes.empty() ? replica.tail : replica.holes.front()).isCorrupt()) {
            draft.segment = *std::prev(next);
            draft.file = segmentFileName(*draft.segment, ".log");
        }
        if (partition_.isMetadataLog()) {
            adviseOnMetadataLog(draft, i);
        } else if (outcome_.cutIfElected(i)) {
            warnOfDiscard(draft, i, *lowestCut);
        } else if (lost_.empty()) {
            describeHoles(draft, i);
            if (markersProven_ && needs(i).fills.empty()) {
                draft.variant("marker");
            }
        } else {
            describeLoss(draft);
        }
        if (replica.hasCrashed() && replica.holes.empty() && replica.end > replica.start) {
            draft.variant(needs(i).fills.empty() ? "copied-or-lost" : "unclean-end");
        }
        if (!lost_.empty() && !draft.evidence.find("lostOffsets")) {
            draft.variant("partly").phrase("lost", offsetsPhrase(lost_)).fact("lostOffsets", lost_.size());
        }
        if (replica.hasDeletedKeys() && lost_.empty()) {
            draft.variant("replace-whole");
        }
        askUnreadReplicas(draft, lost_);
        return draft;
    }

    FindingDraft absence(std::size_t i) const
    {
        // Beside a damaged replica it must not lead the incident, because by itself it needs no repair.
        const bool isNew =
            partition_.assignment && isStillBeingAdded(partition_.assignment->state, replicas_[i].node.value_or(-1));
        const bool minor = replicas_[i].running || isNew || !damaged_.empty();
        FindingDraft draft = draftOf("replica-absent", minor ? Severity::Info : Severity::Degraded, i);
        draft.phrase("offsets", offsetsPhrase(lacked(i)));
        draft.phrase("intact", wasAloneInSync(i)
                                   ? sentence(CORE_TEXT("core", "%1 No other replica was in sync, so later records and "
                                                                "transaction markers may be lost."),
                                              {arg::text(whereIntact({i}))})
                                   : whereIntact({i}));
        if (needs(i).otherTopic) {
            draft.severity = Severity::Info;
            draft.variant("old-topic").fact("topicId", escapeName(replicas_[i].topicId));
        }
        if (partition_.isMetadataLog() && !replicas_[i].running) {
            adviseOnMetadataLog(draft, i);
            draft.variant("metadata-log-dir");
        } else if (const std::optional<Offset> cut = outcome_.cutIfElected(i)) {
            warnOfDiscard(draft, i, *cut);
            if (needs(i).otherTopic) {
                draft.variant("replace-old-topic");
            }
            if (const OffsetSet lost(needs(i).lost); replicas_[i].formerEnd > comparison_.end) {
                draft.variant("checkpointed").phrase("lost", offsetsPhrase(lost)).fact("lostOffsets", lost.size());
            }
            askUnreadReplicas(draft, OffsetSet(needs(i).lost));
        } else if (needs(i).otherTopic) {
            draft.variant("old-topic-follower");
        }
        return draft;
    }

    bool mayHaveLostUnflushed(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        if (!replica.hasCrashed() || !replica.node || needs(i).outdated) {
            return false;
        }
        return replica.end > replica.start || replica.end >= comparison_.committed;
    }

    std::optional<FindingDraft> lag(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        if (replica.running || needs(i).manual || needs(i).fills.back().offsets.to <= replica.end) {
            return std::nullopt;
        }
        FindingDraft draft = draftOf("replica-behind", Severity::Info, i);
        draft.fact("other", words_.path(needs(i).fills.back().source));
        draft.fact("logEnd", replica.end).fact("otherLogEnd", comparison_.end);
        if (partition_.isMetadataLog()) {
            draft.variant("metadata-log");
        } else if (needs(i).electable == false) {
            draft.variant("follower");
        } else if (replica.indexAhead &&
                   replicas_[comparison_.reference].epochAt(replica.end) == replica.epochAt(replica.end + -1)) {
            warnOfDiscard(draft, i, replica.end); // a follower truncates only to the end of an epoch
        } else if (replica.ledWithoutWriting() && replica.end < comparison_.committed) {
            warnOfDiscard(draft, i, replica.end);
            draft.variant("elected");
        } else if (mayHaveLostUnflushed(i)) {
            warnOfDiscard(draft, i, replica.end);
            draft.variant("power-loss");
        } else if (replica.end >= comparison_.committed && !(electsUncleanly() && isOutOfSync(i))) {
            draft.variant("uncommitted");
        } else if (!needs(i).electable) {
            draft.severity = Severity::Degraded;
        } else {
            warnOfDiscard(draft, i, outcome_.cutIfElected(i).value_or(replica.end));
        }
        return draft;
    }

    std::optional<FindingDraft> shortfall(std::size_t i) const
    {
        if (isDamaged(i)) {
            return incomplete(i);
        }
        if (needs(i).fills.empty() || needs(i).dropsTail) {
            return std::nullopt;
        }
        return startsEmpty(i) ? absence(i) : lag(i);
    }

    std::optional<FindingDraft> keyDifference(std::size_t i) const
    {
        const std::optional<ExtraKeys>& keys = replicas_[i].extraKeys;
        if (!keys || isDamaged(i)) {
            return std::nullopt;
        }
        FindingDraft draft = draftOf("replica-diverged", Severity::Wrong, i);
        draft.fact("other", words_.path(keys->other)).fact("offset", keys->first).phrase("keys", keysPhrase(*keys));
        draft.variant(keys->deleted ? "deleted-keys" : "disputed-keys");
        return draft;
    }

    std::optional<FindingDraft> divergence(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        const ReplicaState& reference = replicas_[comparison_.reference];
        const Offset at = needs(i).divergedAt.value_or(replica.end);
        const Offset acknowledged = std::min(replica.highWatermark.value_or(replica.end), replica.end);
        // A running broker may be about to truncate what is above its high watermark.
        const bool leads = partition_.assignment && reference.node == partition_.assignment->state.leader;
        const bool referenceStays = !reference.running || leads || at < reference.highWatermark.value_or(at);
        const bool settled = referenceStays && (!replica.running || at < acknowledged);
        const bool knowsTopic = partition_.assignment && !partition_.assignment->topicId.empty();
        if (needs(i).otherTopic ? knowsTopic || !needs(i).fills.empty() : at >= replica.end || !settled) {
            return std::nullopt;
        }
        FindingDraft draft = draftOf("replica-diverged", Severity::Wrong, i);
        draft.fact("other", words_.path(comparison_.reference));
        if (needs(i).otherTopic) {
            return std::move(draft.variant("topic-id"));
        }
        draft.fact("offset", at).fact("logEnd", replica.end);
        if (needs(i).dropsTail && outcome_.cutIfElected(i)) {
            warnOfDiscard(draft, i, *outcome_.cutIfElected(i));
            return std::move(draft.variant("follow"));
        }
        if (at >= acknowledged && !replica.cleanShutdown && electsUncleanly()) {
            draft.severity = Severity::Loss;
            return std::move(draft.variant("only-copy").variant("only-copy-unconfirmed").plural(replica.end - at));
        }
        if (partition_.isMetadataLog() || at >= acknowledged) {
            draft.severity = Severity::Info;
            return std::move(draft.variant("uncommitted"));
        }
        draft.severity = replica.highWatermark ? Severity::Loss : Severity::Wrong;
        return std::move(draft.variant("only-copy").plural(acknowledged - at));
    }

    const PartitionReplicas& partition_;
    const std::vector<ReplicaState>& replicas_;
    const ReplicaComparison& comparison_;
    const ReplicaWords& words_;
    const PartitionOutcome outcome_;
    std::vector<std::size_t> damaged_;
    OffsetSet lost_; // of those, without what a repair can correct, and the markers that it can write again
    OffsetSet correctable_;
    bool markersProven_ = false;
};

} // namespace

Text listPhrase(const std::vector<Text>& items, std::size_t most)
{
    const std::size_t named = items.size() > most + 1 ? most : items.size();
    Text text = items.front();
    for (std::size_t i = 1; i < named; ++i) {
        text = sentence(i + 1 == items.size() ? CORE_TEXT("core", "%1 and %2") : CORE_TEXT("core", "%1, %2"),
                        {arg::text(text), arg::text(items[i])});
    }
    return named == items.size()
               ? text
               : sentence(CORE_TEXT("core", "%1 and %2 more"),
                          {arg::text(text), arg::count(static_cast<std::int64_t>(items.size() - named))});
}

Text offsetsPhrase(const OffsetSet& offsets)
{
    std::vector<Text> items;
    std::ranges::transform(offsets.spans(), std::back_inserter(items), spanPhrase);
    return items.empty() ? sentence(CORE_TEXT("core", "bytes that hold no offsets")) : listPhrase(items);
}

void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words,
                    const ReplicaSink& sink)
{
    ReplicaReporter(partition, comparison, words).run(sink);
}

bool ReplicaOutcome::isStatedBy(const Finding& ofReplica)
{
    return ofReplica.has(Trait::Refetched) ||
           (ofReplica.severity != Severity::Info && ofReplica.repair.verb == RepairVerb::Restore);
}

void ReplicaOutcome::add(const Finding& ofReplica)
{
    if (id_.empty() || ofReplica.severity < severity_) {
        severity_ = ofReplica.severity;
        id_ = ofReplica.id;
    }
    refetched_ = refetched_ || ofReplica.has(Trait::Refetched);
}

bool ReplicaOutcome::explains(const Finding& local) const
{
    return std::ranges::any_of(checkRow(id_).explains,
                               [&local](const Explains& rule) { return rule.effects.contains(local.id); });
}

void ReplicaOutcome::cap(Finding& local) const
{
    if (local.severity < Severity::Loss || local.has(Trait::Replicas | Trait::OutlivesFetching)) {
        return;
    }
    if (refetched_ || (local.severity == Severity::Loss && local.cost.records == 0)) {
        local.severity = std::max(local.severity, severity_);
        local.cost = {};
    }
}

Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas)
{
    FindingDraft draft = draftOfLogDir("replica-log-dir-empty", Severity::Degraded, {}, "../" + lastName(folder));
    draft.phrase("broker", nodesPhrase({node})).fact("folder", folder).plural(replicas);
    if (clusterId.empty()) {
        draft.severity = Severity::Loss;
        draft.variant("zookeeper");
    } else {
        draft.fact("clusterId", clusterId);
    }
    return std::move(draft).finish();
}

std::int32_t lastLeaderOf(const ClusterPartition& state)
{
    return state.leader < 0 && !state.lastKnownElr.empty() ? state.lastKnownElr.front() : state.leader;
}

Text nodesPhrase(const std::vector<std::int32_t>& nodes)
{
    std::vector<Text> ids;
    for (const std::int32_t node : std::set(nodes.begin(), nodes.end())) {
        ids.push_back(sentence("%1", {arg::number(node)}));
    }
    return sentence(ids.size() == 1 ? CORE_TEXT("core", "broker %1") : CORE_TEXT("core", "brokers %1"),
                    {arg::text(listPhrase(ids))});
}

} // namespace core
