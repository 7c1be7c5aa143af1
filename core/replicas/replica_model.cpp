#include "core/replicas/replica_model.h"

#include <algorithm>
#include <tuple>

namespace core {

namespace {

/// The end of the offsets whose epochs it knows. Its last epoch ends with its log, because an old copy lacks the later
/// ones. An epoch that starts at or after the log end has no records, unless they were lost.
Offset historyEndOf(const ReplicaState& replica)
{
    if (!replica.lostItsEnd() || replica.epochs.empty()) {
        return replica.end;
    }
    const Offset lastStart = replica.epochs.back().startOffset;
    const bool hadRecords = replica.formerEnd > lastStart || (lastStart == replica.end && replica.tail.bytes > 0);
    return std::max(replica.end, hadRecords ? lastStart + 1 : lastStart);
}

std::int32_t lastEpochWithRecords(const ReplicaState& replica)
{
    return replica.epochAt(historyEndOf(replica) + -1).value_or(-1);
}

bool hasNode(const std::vector<std::int32_t>& nodes, std::int32_t node)
{
    return std::ranges::find(nodes, node) != nodes.end();
}

/// Nothing if there is no common offset that both have an epoch for.
std::optional<Offset> lastComparable(const ReplicaState& a, const ReplicaState& b)
{
    const Offset last = std::min(historyEndOf(a), historyEndOf(b)) + -1;
    return a.epochAt(last) && b.epochAt(last) ? std::optional(last) : std::nullopt;
}

/// A broker that is not in the case may be either, so the caller says which is the worse assumption.
bool isCleanNode(const PartitionReplicas& partition, std::int32_t node, bool ifUnknown)
{
    const auto replica = std::ranges::find(partition.replicas, std::optional(node), &ReplicaState::node);
    const auto registered = partition.rules->brokerEpochs.find(node);
    if (replica == partition.replicas.end() || registered == partition.rules->brokerEpochs.end()) {
        return ifUnknown;
    }
    return replica->running || replica->cleanShutdown == registered->second;
}

/// With ELR, a broker that registers after an unclean shutdown leaves the ISR and the ELR.
bool isElectableWithElr(const PartitionReplicas& partition, std::int32_t node)
{
    const ClusterPartition& state = partition.assignment->state;
    const auto unclean = [&](std::int32_t each) { return !isCleanNode(partition, each, false); };
    const bool inIsr = hasNode(state.isr, node);
    if ((inIsr || hasNode(state.elr, node)) && isCleanNode(partition, node, true)) {
        return true;
    }
    const bool noCleanElr = std::ranges::all_of(state.elr, unclean);
    if (state.isr.empty()) {
        return noCleanElr && hasNode(state.lastKnownElr, node);
    }
    const std::int64_t minIsr = std::min<std::int64_t>(partition.assignment->minIsr, std::ssize(state.replicas));
    const std::int64_t uncleanInIsr = std::ranges::count_if(state.isr, unclean);
    return inIsr && (uncleanInIsr >= minIsr || (uncleanInIsr == std::ssize(state.isr) && noCleanElr));
}

std::optional<bool> isElectable(const PartitionReplicas& partition, const ReplicaState& replica)
{
    if (partition.isMetadataLog()) {
        return false; // voters compare their logs
    }
    if (!partition.assignment || !replica.node) {
        return std::nullopt;
    }
    const ClusterPartition& state = partition.assignment->state;
    const bool ledByAnother = std::ranges::any_of(partition.replicas, [&](const ReplicaState& each) {
        return &each != &replica && each.running && !each.absent && each.node == state.leader;
    });
    if (ledByAnother || !state.hasReplica(*replica.node)) {
        return false;
    }
    if (partition.assignment->uncleanElection) {
        return true;
    }
    return partition.rules != nullptr && partition.rules->eligibleLeaders ? isElectableWithElr(partition, *replica.node)
                                                                          : hasNode(state.isr, *replica.node);
}

class ReplicaComparer {
public:
    explicit ReplicaComparer(const PartitionReplicas& partition)
        : partition_(partition)
        , replicas_(partition.replicas)
    {
    }

    ReplicaComparison run() &&
    {
        if (!chooseReference()) {
            return {};
        }
        const ReplicaState& reference = replicas_[result_.reference];
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const ReplicaState& replica = replicas_[i];
            ReplicaNeeds& needs = result_.needs.emplace_back();
            needs.otherTopic = isOfAnotherTopic(replica);
            needs.electable = isElectable(partition_, replica);
            if (replica.absent || needs.otherTopic) {
                continue;
            }
            const Offset common = std::min(replica.end, reference.end);
            needs.comparable = i == result_.reference || common <= std::max(replica.start, reference.start) ||
                               lastComparable(replica, reference);
            needs.divergedAt = divergenceOf(replica, reference);
            explained_ = explained_ | replica.explained;
            result_.end = std::max(result_.end, std::min(replica.end, needs.divergedAt.value_or(replica.end)));
            if (!needs.divergedAt) {
                result_.committed = std::max(result_.committed, replica.highWatermark.value_or(Offset{}));
            }
        }
        if (!reference.highWatermark && !partition_.isMetadataLog()) { // every record may be committed
            result_.committed = std::max(result_.committed, result_.end);
        }
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            // Without the metadata, either topic ID may be the current one.
            if (!result_.needs[i].otherTopic || (partition_.assignment && !partition_.assignment->topicId.empty())) {
                findFills(i);
            }
        }
        return std::move(result_);
    }

private:
    bool isOfAnotherTopic(const ReplicaState& replica) const
    {
        return !topicId_.empty() && !replica.topicId.empty() && replica.topicId != topicId_;
    }

    bool isUsable(const ReplicaState& replica) const { return !replica.absent && !isOfAnotherTopic(replica); }

    /// The first record that `replica` discards when it follows `leader`. If a stopped leader has written nothing in
    /// its epoch, it can still be given the others' later records, so it only counts as behind.
    std::optional<Offset> divergenceOf(const ReplicaState& replica, const ReplicaState& leader) const
    {
        std::optional<Offset> at = firstEpochConflict(replica, leader);
        if (!at && leader.running && leader.ledWithoutWriting() && !partition_.isMetadataLog() &&
            replica.epochAt(leader.end).value_or(INT32_MAX) < leader.epochs.back().epoch) {
            at = leader.end;
        }
        return at && *at < replica.end ? at : std::nullopt;
    }

    /// The replica that was elected last. An old copy that can be elected is not it, and is to be restored instead.
    const ReplicaState& lastLeader() const
    {
        const ReplicaState& newest = *std::ranges::max_element(replicas_, {}, [this](const ReplicaState& each) {
            const bool idle = each.ledWithoutWriting() && !partition_.isMetadataLog();
            return std::tuple(isUsable(each), idle ? each.epochs.back().epoch : lastEpochWithRecords(each), each.end,
                              each.holes.empty());
        });
        const auto winner = std::ranges::find_if(replicas_, [&](const ReplicaState& each) {
            const std::optional<Offset> conflict = divergenceOf(each, newest);
            return isUsable(each) && conflict && conflict < each.highWatermark && !each.lostItsEnd() &&
                   isElectable(partition_, each) == true;
        });
        return winner != replicas_.end() && isElectable(partition_, newest) == false ? *winner : newest;
    }

    bool chooseReference()
    {
        topicId_ = partition_.assignment ? partition_.assignment->topicId : std::string();
        if (std::ranges::none_of(replicas_, [this](const ReplicaState& each) { return isUsable(each); })) {
            return false;
        }
        const ReplicaState& leader = lastLeader();
        topicId_ = topicId_.empty() ? leader.topicId : topicId_;
        const auto best = std::ranges::max_element(replicas_, {}, [&](const ReplicaState& each) {
            return std::tuple(isUsable(each) && !divergenceOf(each, leader) && !firstEpochConflict(leader, each),
                              lastEpochWithRecords(each), each.end, each.holes.empty());
        });
        result_.reference = static_cast<std::size_t>(best - replicas_.begin());
        return true;
    }

    bool isWhole(std::size_t i) const { return replicas_[i].holes.empty() && !replicas_[i].lostItsEnd(); }

    bool isDonor(std::size_t donor, std::size_t target) const
    {
        return donor != target && !replicas_[donor].absent && !result_.needs[donor].otherTopic;
    }

    /// Fills `wanted` from the replicas that share `history` there, and returns what none of them has.
    std::vector<OffsetSpan> fill(std::size_t target, OffsetSpan wanted, const ReplicaState& history)
    {
        std::vector<Offset> shared;
        shared.reserve(replicas_.size());
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            const Offset conflict = firstEpochConflict(replicas_[i], history).value_or(wanted.to);
            const bool stale = replicas_[i].hasDeletedKeys() && wanted.from < replicas_[i].cleanedTo;
            shared.push_back(isDonor(i, target) && !stale ? std::min(conflict, wanted.to) : wanted.from);
        }
        std::vector<OffsetSpan> lost;
        for (Offset at = wanted.from; at < wanted.to;) {
            ReplicaFill best{{at, at}};
            Offset resumes = wanted.to;
            for (std::size_t i = 0; i < replicas_.size(); ++i) {
                // Of two donors that reach equally far, an undamaged one can serve the other ranges too.
                const Offset until = std::min(intactUntil(replicas_[i], at), shared[i]);
                if (std::pair(until, isWhole(i)) > std::pair(best.offsets.to, isWhole(best.donor))) {
                    best = {{at, until}, i};
                }
                if (const Offset next = nextIntact(replicas_[i], at); next > at && next < shared[i]) {
                    resumes = std::min(resumes, next);
                }
            }
            if (best.offsets.size() > 0) {
                result_.needs[target].fills.push_back(best);
                at = best.offsets.to;
            } else if (!lost.empty() && lost.back().to == at) {
                at = lost.back().to = resumes;
            } else {
                at = lost.emplace_back(OffsetSpan{at, resumes}).to;
            }
        }
        return lost;
    }

    static Offset nextIntact(const ReplicaState& replica, Offset offset)
    {
        const auto hole = std::ranges::upper_bound(replica.holes, offset, {},
                                                   [](const ReplicaHole& each) { return each.offsets.to; });
        const bool inHole = hole != replica.holes.end() && hole->offsets.from <= offset;
        return inHole ? hole->offsets.to : std::max(offset, replica.start);
    }

    Offset firstOffsetOfOthers(std::size_t target) const
    {
        Offset first = result_.end;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            first = isDonor(i, target) ? std::min(first, replicas_[i].start) : first;
        }
        return first;
    }

    /// From where the others have the log without a gap. A replica that ends before the newer ones start only holds
    /// what retention or tiered storage has taken from those, unless they may have lost their beginning.
    Offset sharedStartOfOthers(std::size_t target) const
    {
        std::vector<OffsetSpan> logs;
        for (std::size_t i = 0; i < replicas_.size(); ++i) {
            if (isDonor(i, target)) {
                logs.push_back({replicas_[i].claimedStart.value_or(replicas_[i].start), replicas_[i].end});
            }
        }
        std::ranges::sort(logs, std::greater(), &OffsetSpan::to);
        Offset first = logs.empty() ? result_.end : std::min(result_.end, logs.front().from);
        for (const OffsetSpan& log : logs) {
            first = log.to >= first ? std::min(first, log.from) : first;
        }
        return first;
    }

    void findFills(std::size_t target)
    {
        const ReplicaState& replica = replicas_[target];
        ReplicaNeeds& needs = result_.needs[target];
        const auto lose = [&](const std::vector<OffsetSpan>& lost, const ReplicaHole& hole) {
            needs.manual = needs.manual || (hole.holdsBatches && !lost.empty());
            // Corrupt bytes are still to be given up, whatever became of their offsets on other replicas.
            const OffsetSet left = OffsetSet(lost) - (hole.bytes == 0 ? explained_ : replica.explained);
            needs.lost.insert(needs.lost.end(), left.spans().begin(), left.spans().end());
        };
        const Offset others = firstOffsetOfOthers(target);
        const bool startsEmpty = replica.absent || needs.otherTopic;
        const Offset anew = partition_.partialCopies ? others : sharedStartOfOthers(target);
        needs.outdated = !startsEmpty && replica.end < anew && !needs.divergedAt && !partition_.partialCopies;
        const bool mustFollow = needs.electable.value_or(partition_.followsCopies && target == 0);
        needs.dropsTail = needs.divergedAt && mustFollow && !replica.running &&
                          *needs.divergedAt < std::min(result_.committed, result_.end);
        if (startsEmpty || needs.outdated) {
            const Offset end = replica.absent ? std::max(result_.end, replica.formerEnd) : result_.end;
            lose(fill(target, {std::max(anew, others), end}, replicas_[result_.reference]), {});
            return;
        }
        for (const ReplicaHole& hole : replica.holes) {
            if (needs.dropsTail && hole.offsets.from >= *needs.divergedAt) {
                break;
            }
            // Retention may have deleted from the others what is missing before this one's first segment.
            const bool atStart = hole.bytes == 0 && hole.offsets.from == replica.start;
            const Offset from = atStart ? std::max(hole.offsets.from, others) : hole.offsets.from;
            const Offset to = needs.dropsTail ? std::min(hole.offsets.to, *needs.divergedAt) : hole.offsets.to;
            lose(fill(target, {from, to}, replica), hole);
            needs.manual = needs.manual || (hole.holdsBatches && hole.offsets.size() == 0);
        }
        if (needs.dropsTail) {
            lose(fill(target, {*needs.divergedAt, result_.end}, replicas_[result_.reference]), {});
        }
        if (needs.divergedAt) {
            return;
        }
        const Offset wanted =
            replica.lostItsEnd() ? std::max({result_.end, replica.formerEnd, result_.committed}) : result_.end;
        std::vector<OffsetSpan> lost = fill(target, {replica.end, wanted}, replicas_[result_.reference]);
        // What the copies lack is no gap in the partition.
        if (partition_.partialCopies && !partition_.noOtherCopies && !lost.empty()) {
            const Offset gap = lost.front().from;
            std::erase_if(needs.fills, [gap](const ReplicaFill& each) { return each.offsets.from > gap; });
            lost.assign(gap < replica.formerEnd ? 1 : 0, {gap, replica.formerEnd});
        }
        lose(lost, replica.tail);
        needs.manual = needs.manual || (replica.tail.holdsBatches && replica.end == wanted);
    }

    const PartitionReplicas& partition_;
    const std::vector<ReplicaState>& replicas_;
    std::string topicId_;
    OffsetSet explained_; // on any replica. These are copied if one has them, and otherwise no loss
    ReplicaComparison result_;
};

} // namespace

std::optional<std::int32_t> ReplicaState::epochAt(Offset offset) const
{
    const auto next = std::ranges::upper_bound(epochs, offset, {}, &EpochEntry::startOffset);
    return next == epochs.begin() ? std::nullopt : std::optional(std::prev(next)->epoch);
}

ElectionRules electionRulesOf(const ClusterState& cluster)
{
    ElectionRules rules{cluster.features.contains("eligible.leader.replicas.version"), {}, cluster.lastTime};
    for (const auto& [node, registration] : cluster.quorum.brokers) {
        rules.brokerEpochs[node] = registration.epoch;
    }
    return rules;
}

bool PartitionReplicas::isComplete() const
{
    const auto isHere = [this](std::int32_t node) {
        return std::ranges::count(replicas, std::optional(node), &ReplicaState::node) > 0;
    };
    return noOtherCopies || (assignment && !partialCopies && std::ranges::all_of(assignment->state.replicas, isHere));
}

void confirmBeginnings(std::vector<ReplicaState>& replicas)
{
    for (ReplicaState& replica : replicas) {
        Offset from = replica.start;
        for (const ReplicaState& other : replicas) {
            if (replica.claimedStart && other.keepsItsStart && other.topicId == replica.topicId &&
                other.end >= replica.start) {
                // DeleteRecords moves the first leader epoch, and can leave the segment.
                const Offset undeleted = other.epochs.empty() ? other.start : other.epochs.front().startOffset;
                from = std::min(from, std::max({*replica.claimedStart, other.start, undeleted}));
            }
        }
        if (from < replica.start) {
            replica.holes.insert(replica.holes.begin(), {{from, replica.start}});
            replica.start = from;
        }
    }
}

ReplicaComparison compareReplicas(const PartitionReplicas& partition)
{
    return ReplicaComparer(partition).run();
}

std::optional<Offset> firstEpochConflict(const ReplicaState& a, const ReplicaState& b)
{
    const auto differAt = [&](Offset offset) {
        return a.epochAt(offset) && b.epochAt(offset) && a.epochAt(offset) != b.epochAt(offset);
    };
    const std::optional<Offset> last = lastComparable(a, b);
    if (!last || !differAt(*last)) {
        return std::nullopt;
    }
    // A follower that copied a compacted log saw the older epochs begin too late, but never too early. So there, only
    // an epoch above the highest that the other log can have had proves a conflict.
    const Offset cleanedTo = std::max(a.cleanedTo, b.cleanedTo);
    const auto exceeds = [cleanedTo](const ReplicaState& one, const ReplicaState& other, Offset offset) {
        return one.epochAt(offset) > other.epochAt(std::max(offset, std::min(cleanedTo, historyEndOf(other) + -1)));
    };
    const auto isProvenAt = [&](Offset offset) {
        return differAt(offset) && (exceeds(a, b, offset) || exceeds(b, a, offset));
    };
    if (*last < cleanedTo && (a.end == b.end || !isProvenAt(*last))) {
        return std::nullopt;
    }
    const ReplicaState& shorter = a.end < b.end ? a : b;
    const Offset first = *last < cleanedTo ? shorter.epochs.back().startOffset : cleanedTo;
    Offset conflict = *last;
    for (const ReplicaState* const replica : {&a, &b}) {
        for (const EpochEntry& entry : replica->epochs) {
            if (const Offset offset =
                    isProvenAt(entry.startOffset) ? entry.startOffset : std::max(entry.startOffset, first);
                differAt(offset)) {
                conflict = std::min(conflict, offset);
            }
        }
    }
    return conflict;
}

Offset intactUntil(const ReplicaState& replica, Offset offset)
{
    if (replica.absent || offset < replica.start || offset >= replica.end) {
        return offset;
    }
    auto hole =
        std::ranges::upper_bound(replica.holes, offset, {}, [](const ReplicaHole& each) { return each.offsets.to; });
    hole = std::find_if(hole, replica.holes.end(), [](const ReplicaHole& each) { return each.offsets.size() > 0; });
    return hole == replica.holes.end() ? replica.end : std::max(hole->offsets.from, offset);
}

bool lagsBehind(const PartitionReplicas& partition, const ReplicaComparison& comparison, const ReplicaState& replica)
{
    if (comparison.needs.empty()) {
        return false;
    }
    const ReplicaNeeds& needs = comparison.needs[static_cast<std::size_t>(&replica - partition.replicas.data())];
    const ReplicaState& reference = partition.replicas[comparison.reference];
    if (needs.otherTopic) {
        return partition.assignment && !partition.assignment->topicId.empty();
    }
    return !needs.divergedAt && reference.holes.empty() && reference.end > replica.end;
}

bool needsRestoring(const PartitionReplicas& partition, const ReplicaComparison& comparison, std::size_t replica)
{
    const ReplicaState& state = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    const bool leavesGap = !needs.lost.empty() && needs.lost.front().from < comparison.end;
    if (needs.manual || (partition.isMetadataLog() && leavesGap)) { // a gap would stop the node
        return false;
    }
    if (needs.otherTopic) {
        return !needs.fills.empty() && !state.running && needs.electable.value_or(true);
    }
    if (state.hasDeletedKeys() || needs.dropsTail) {
        return true;
    }
    if (needs.fills.empty()) { // corrupt bytes are only given up once every replica was read
        const bool corrupt = state.lostItsEnd() || std::ranges::any_of(state.holes, &ReplicaHole::bytes);
        const bool foreign = state.tail.foreign || std::ranges::any_of(state.holes, &ReplicaHole::foreign);
        return corrupt && (foreign || !needs.lost.empty()) && partition.isComplete();
    }
    const bool damaged = state.lostItsEnd() || (!needs.outdated && needs.fills.front().offsets.from < state.end);
    const bool emptyVoter = partition.isMetadataLog() && state.end == state.start;
    return damaged || (!state.running && (state.absent || emptyVoter || needs.electable.value_or(true)));
}

} // namespace core
