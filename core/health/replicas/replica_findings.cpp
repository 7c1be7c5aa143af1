#include "core/health/replicas/replica_findings.h"

#include <algorithm>
#include <numeric>
#include <set>

#include "core/format/file_name.h"
#include "core/health/dirs/root_check.h"

namespace core {

namespace {

constexpr std::size_t kMostNamed = 4;

Text listPhrase(const std::vector<Text>& items)
{
    const std::size_t named = items.size() > kMostNamed + 1 ? kMostNamed : items.size();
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

Text spanPhrase(OffsetSpan span)
{
    return span.size() == 1 ? sentence(CORE_TEXT("core", "offset %1"), {arg::offset(span.from.value)})
                            : sentence(CORE_TEXT("core", "offsets %1 to %2"),
                                       {arg::offset(span.from.value), arg::offset((span.to + -1).value)});
}

/// In order, with neighbours joined.
std::vector<OffsetSpan> joined(std::vector<OffsetSpan> spans)
{
    std::ranges::sort(spans, {}, &OffsetSpan::from);
    std::vector<OffsetSpan> all;
    for (const OffsetSpan& span : spans) {
        if (!all.empty() && span.from <= all.back().to) {
            all.back().to = std::max(all.back().to, span.to);
        } else {
            all.push_back(span);
        }
    }
    return all;
}

Text spansPhrase(const std::vector<OffsetSpan>& spans)
{
    std::vector<Text> items;
    std::ranges::transform(spans, std::back_inserter(items), spanPhrase);
    return listPhrase(items);
}

std::int64_t offsetsIn(const std::vector<OffsetSpan>& spans)
{
    return std::accumulate(spans.begin(), spans.end(), Offset{},
                           [](Offset sum, const OffsetSpan& span) { return sum + span.size(); })
        .value;
}

class ReplicaReporter {
public:
    ReplicaReporter(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words)
        : partition_(partition)
        , replicas_(partition.replicas)
        , comparison_(comparison)
        , words_(words)
    {
        for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
            if (isDamaged(i)) {
                damaged_.push_back(i);
                lost_.insert(lost_.end(), needs(i).lost.begin(), needs(i).lost.end());
            }
        }
        lost_ = joined(std::move(lost_));
    }

    void run(const ReplicaSink& sink) const
    {
        for (std::size_t i = 0; i < comparison_.needs.size(); ++i) {
            for (std::optional<FindingDraft> draft : {divergence(i), shortfall(i)}) {
                if (draft && draft->severity != Severity::Info && isUnproven(partition_, comparison_)) {
                    draft->variant("unproven");
                }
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
        if (replica.absent || !needsRestoring(partition_, comparison_, i)) {
            return false;
        }
        return replica.lostItsEnd() || partition_.isMetadataLog() ||
               (!needs(i).outdated && lacked(i).front().from < replica.end);
    }

    std::vector<OffsetSpan> lacked(std::size_t i) const
    {
        std::vector<OffsetSpan> spans = needs(i).lost;
        std::ranges::transform(needs(i).fills, std::back_inserter(spans), &ReplicaFill::offsets);
        return joined(std::move(spans));
    }

    std::optional<Offset> cutIfElected(std::size_t i) const { return core::cutIfElected(partition_, comparison_, i); }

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
        if (std::ranges::all_of(targets, [this](std::size_t i) { return needs(i).fills.empty(); })) {
            return sentence(CORE_TEXT("core", "No other replica has them intact."));
        }
        if (!lost_.empty()) {
            return sentence(CORE_TEXT("core", "Other replicas have them intact, except for %1."),
                            {arg::text(spansPhrase(lost_))});
        }
        const std::vector<std::size_t> donors = completeDonors(targets);
        return donors.empty() ? sentence(CORE_TEXT("core", "Together the replicas are whole."))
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
        const Offset committed = std::min(comparison_.committed, comparison_.end);
        draft.severity = Severity::Loss;
        draft.variant(committed > cut ? "discard" : "discard-unconfirmed");
        draft.plural((committed > cut ? committed : comparison_.end) - cut);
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
        const std::vector<ReplicaHole>& holes = replicas_[replica].holes;
        draft.variant(majority ? "quorum" : std::ranges::all_of(holes, &ReplicaHole::bytes) ? "voter" : "voter-gap");
    }

    void describeHoles(FindingDraft& draft, std::size_t i) const
    {
        const std::vector<ReplicaHole>& holes = replicas_[i].holes;
        const auto corrupt = std::ranges::find_if(holes, &ReplicaHole::bytes);
        if (lacked(i).front().from >= replicas_[i].end) {
            draft.severity = Severity::Degraded;
            draft.variant("follower");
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
            draft.variant("gap").plural(offsetsIn(lacked(i)));
        }
    }

    void describeLoss(FindingDraft& draft) const
    {
        draft.severity = Severity::Loss;
        draft.phrase("lost", spansPhrase(lost_)).fact("lostOffsets", offsetsIn(lost_)).plural(offsetsIn(lost_));
        draft.variant(partition_.isComplete() ? "lost" : "lost-here");
        std::vector<std::size_t> stuck;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (!replicas_[i].lostItsEnd() && replicas_[i].end == lost_.front().from &&
                replicas_[i].end < comparison_.end) {
                stuck.push_back(i);
            }
        }
        if (!stuck.empty()) {
            draft.variant("stuck").phrase("stuck", brokers(stuck)).fact("offset", lost_.front().from);
        }
    }

    void askUnreadReplicas(FindingDraft& draft, const std::vector<OffsetSpan>& lost) const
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
            draft.phrase("lost", spansPhrase(lost));
        }
    }

    FindingDraft incomplete(std::size_t i) const
    {
        FindingDraft draft = draftOf("replica-incomplete", Severity::Wrong, i);
        std::vector<Text> places;
        std::optional<Offset> lowestCut;
        for (const std::size_t each : damaged_) {
            places.push_back(sentence(CORE_TEXT("core", "%1 on %2"),
                                      {arg::text(spansPhrase(lacked(each))), arg::text(brokers({each}))}));
            if (const std::optional<Offset> cut = cutIfElected(each)) {
                lowestCut = std::min(lowestCut.value_or(*cut), *cut);
            }
        }
        draft.phrase("places", listPhrase(places)).phrase("intact", whereIntact(damaged_));
        draft.fact("firstMissing", lacked(i).front().from).fact("missingOffsets", offsetsIn(lacked(i)));
        const ReplicaState& replica = replicas_[i];
        const auto next = std::ranges::upper_bound(replica.segments, lacked(i).front().from);
        if (next != replica.segments.begin() &&
            (replica.holes.empty() ? replica.tail : replica.holes.front()).bytes > 0) {
            draft.segment = *std::prev(next);
            draft.file = segmentFileName(*draft.segment, ".log");
        }
        if (partition_.isMetadataLog()) {
            adviseOnMetadataLog(draft, i);
        } else if (cutIfElected(i)) {
            warnOfDiscard(draft, i, *lowestCut);
        } else if (lost_.empty()) {
            describeHoles(draft, i);
        } else {
            describeLoss(draft);
        }
        if (!replica.cleanShutdown && !replica.running && replica.holes.empty() && replica.end > replica.start) {
            draft.variant(needs(i).fills.empty() ? "copied-or-lost" : "unclean-end");
        }
        if (!lost_.empty() && !draft.evidence.find("lostOffsets")) {
            draft.variant("partly").phrase("lost", spansPhrase(lost_)).fact("lostOffsets", offsetsIn(lost_));
        }
        askUnreadReplicas(draft, lost_);
        return draft;
    }

    FindingDraft absence(std::size_t i) const
    {
        // Beside a damaged replica it must not lead the incident, because by itself it needs no repair.
        const bool minor = replicas_[i].running || !damaged_.empty();
        FindingDraft draft = draftOf("replica-absent", minor ? Severity::Info : Severity::Degraded, i);
        draft.phrase("offsets", spansPhrase(lacked(i))).phrase("intact", whereIntact({i}));
        if (partition_.isMetadataLog() && !replicas_[i].running) {
            adviseOnMetadataLog(draft, i);
            draft.variant("metadata-log-dir");
        } else if (const std::optional<Offset> cut = cutIfElected(i)) {
            warnOfDiscard(draft, i, *cut);
            askUnreadReplicas(draft, needs(i).lost);
        }
        return draft;
    }

    std::optional<FindingDraft> lag(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        if (replica.running || needs(i).manual || needs(i).fills.back().offsets.to <= replica.end) {
            return std::nullopt;
        }
        FindingDraft draft = draftOf("replica-behind", Severity::Info, i);
        draft.fact("other", words_.path(needs(i).fills.back().donor));
        draft.fact("logEnd", replica.end).fact("otherLogEnd", comparison_.end);
        if (partition_.isMetadataLog()) {
            draft.variant("metadata-log");
        } else if (needs(i).electable == false) {
            draft.variant("follower");
        } else if (replica.indexAhead &&
                   replicas_[comparison_.reference].epochAt(replica.end) == replica.epochAt(replica.end + -1)) {
            warnOfDiscard(draft, i, replica.end); // a follower truncates only to the end of an epoch
        } else if (!replica.cleanShutdown && replica.node && !needs(i).outdated && replica.end > replica.start) {
            warnOfDiscard(draft, i, replica.end);
            draft.variant("power-loss");
        } else if (replica.end >= comparison_.committed) {
            draft.variant("uncommitted");
        } else if (!needs(i).electable) {
            draft.severity = Severity::Degraded;
        } else {
            warnOfDiscard(draft, i, cutIfElected(i).value_or(replica.end));
        }
        return draft;
    }

    std::optional<FindingDraft> shortfall(std::size_t i) const
    {
        if (isDamaged(i)) {
            return incomplete(i);
        }
        if (needs(i).fills.empty()) {
            return std::nullopt;
        }
        return replicas_[i].absent ? absence(i) : lag(i);
    }

    std::optional<FindingDraft> divergence(std::size_t i) const
    {
        const ReplicaState& replica = replicas_[i];
        const ReplicaState& reference = replicas_[comparison_.reference];
        const Offset at = needs(i).divergedAt.value_or(replica.end);
        const Offset acknowledged = std::min(replica.highWatermark.value_or(replica.end), replica.end);
        // A running broker may be about to truncate what is above its high watermark.
        const bool settled = (!replica.running || at < acknowledged) &&
                             (!reference.running || at < reference.highWatermark.value_or(at));
        if (!needs(i).otherTopic && (at >= replica.end || !settled)) {
            return std::nullopt;
        }
        FindingDraft draft = draftOf("replica-diverged", Severity::Wrong, i);
        draft.fact("other", words_.path(comparison_.reference));
        if (needs(i).otherTopic) {
            return std::move(draft.variant("topic-id"));
        }
        draft.fact("offset", at).fact("logEnd", replica.end);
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
    std::vector<std::size_t> damaged_;
    std::vector<OffsetSpan> lost_; // of those
};

} // namespace

bool isUnproven(const PartitionReplicas& partition, const ReplicaComparison& comparison)
{
    for (std::size_t i = 0; i < comparison.needs.size(); ++i) {
        const ReplicaState& replica = partition.replicas[i];
        const ReplicaNeeds& needs = comparison.needs[i];
        const bool mixesCompaction = std::ranges::any_of(needs.fills, [&](const ReplicaFill& fill) {
            const auto hole = std::ranges::find(replica.holes, fill.offsets, &ReplicaHole::offsets);
            return fill.offsets.from > replica.start && fill.offsets.from < replica.cleanedTo &&
                   (hole == replica.holes.end() ? fill.offsets.from >= replica.end : hole->bytes == 0);
        });
        const bool historyUnclear =
            needs.divergedAt && (replica.lostItsEnd() || !partition.replicas[comparison.reference].holes.empty());
        if (mixesCompaction || historyUnclear || (needs.otherTopic && needs.electable.value_or(true)) ||
            (replica.transactional && !needs.lost.empty())) {
            return true;
        }
    }
    return false;
}

std::optional<Offset> cutIfElected(const PartitionReplicas& partition, const ReplicaComparison& comparison,
                                   std::size_t i)
{
    const ReplicaState& replica = partition.replicas[i];
    const ReplicaNeeds& needs = comparison.needs[i];
    if (replica.running || needs.fills.empty() || !needs.electable.value_or(true)) {
        return std::nullopt;
    }
    const Offset cut =
        replica.absent || needs.outdated ? needs.fills.front().offsets.from : replica.recoveryCut.value_or(replica.end);
    return cut < comparison.end ? std::optional(cut) : std::nullopt;
}

void reportReplicas(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaWords& words,
                    const ReplicaSink& sink)
{
    ReplicaReporter(partition, comparison, words).run(sink);
}

Finding emptyLogDirFinding(std::int32_t node, const std::string& folder, const std::string& clusterId,
                           std::int64_t replicas)
{
    FindingDraft draft = draftOfLogDir("replica-log-dir-empty", Severity::Degraded, {}, "../" + lastName(folder));
    draft.phrase("broker", nodesPhrase({node})).fact("folder", folder).fact("clusterId", clusterId).plural(replicas);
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
