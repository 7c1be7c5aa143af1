#include "core/merge/replica_repairs.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/merge/gather_replicas.h"
#include "core/replicas/donors.h"
#include "core/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// What the hosts have seen in the corrupt bytes of a partition.
struct SeenInCorruptBytes {
    OffsetSet correctable = {}; // on any replica
    OffsetSet lostHere = {};
    bool mayBeReadable = true; // the result of an older version does not say
    bool needsSalvage = false; // no lossless repair removes them
};

SeenInCorruptBytes seenByHosts(const std::string& partition, std::size_t replica,
                               const std::multimap<std::size_t, const HostIncident*>& incidents)
{
    SeenInCorruptBytes seen;
    for (const auto& [index, incident] : incidents) {
        seen.needsSalvage = seen.needsSalvage || (index == replica && incident->repairs.salvages);
        const AffectedPartition* const affected = incident->affected->find(rawName(partition));
        if (affected == nullptr) {
            continue;
        }
        seen.correctable = seen.correctable | affected->offsetsIn(RecordState::Correctable);
        if (index == replica) {
            const OffsetSet readable =
                affected->offsetsIn(RecordState::Unverified) | affected->offsetsIn(RecordState::Corrupt);
            seen.mayBeReadable = !readable.empty();
            seen.lostHere = seen.lostHere | readable | affected->offsetsIn(RecordState::Gone);
        }
    }
    return seen;
}

/// A plan lists bytes without a batch at the offset where they lie. Its host can also learn of a loss from a copy.
OffsetSet offsetsThatPlanMayList(const ReplicaState& state, const ReplicaComparison& comparison)
{
    std::vector<OffsetSpan> spans;
    for (const ReplicaNeeds& needs : comparison.needs) {
        spans.insert(spans.end(), needs.lost.begin(), needs.lost.end());
    }
    for (const SurveyedHole& hole : state.holes) {
        if (hole.offsets.size() == 0) {
            spans.push_back({hole.offsets.from, hole.offsets.from + 1});
        }
    }
    if (state.tail.isCorrupt()) {
        spans.push_back({comparison.end, comparison.end + 1});
    }
    return OffsetSet(std::move(spans));
}

} // namespace

bool doesRepairDependOnContents(const GatheredPartition& partition, const ReplicaComparison& comparison,
                                std::span<const Finding> findings)
{
    int wholeReplicas = 0;
    bool restoresCompactedPart = false;
    bool dropsOffsets = false;
    for (const ReplicaNeeds& needs : comparison.needs) {
        wholeReplicas += !needs.lacksAny() && !needs.divergedAt && !needs.otherTopic ? 1 : 0;
        restoresCompactedPart = restoresCompactedPart || lacksCompactedOffsets(partition, needs);
        dropsOffsets = dropsOffsets || !needs.lost.empty() || needs.mustReplaceDivergedEnd;
    }

    // A marker that some replica still has is copied with the batches around it.
    const auto isLostMarker = [](const Finding& finding) { return finding.has(Trait::LostMarker); };
    const auto hasUnreplacedEnd = [&](const ReplicaState& each) {
        return each.tail.isCorrupt() && each.end >= comparison.end;
    };
    const bool restoresAny = std::ranges::any_of(comparison.needs, &ReplicaNeeds::lacksAny);
    dropsOffsets = dropsOffsets || (restoresAny && std::ranges::any_of(partition.replicas, hasUnreplacedEnd));
    const bool mayLackMarker = (dropsOffsets || !restoresAny) && std::ranges::any_of(findings, isLostMarker);
    const bool changesTransactions =
        mayLackMarker || (dropsOffsets && std::ranges::any_of(partition.replicas, &ReplicaState::transactional));

    // It takes two witnesses to tell a deleted key from a lost one. Batches of another log bring keys of their own.
    const auto hasForeignBatches = [](const ReplicaState& each) {
        return std::ranges::any_of(each.holes, &SurveyedHole::holdsForeignBatches);
    };
    const bool mayLoseKeys =
        (restoresCompactedPart && wholeReplicas < 2) || std::ranges::any_of(partition.replicas, hasForeignBatches);

    // Without the topic ID, only a common batch proves that a copy is of the same log.
    const auto hasId = [](const ReplicaState& each) { return !each.topicId.empty(); };
    const auto lacksId = [](const ReplicaState& each) { return !each.absent && each.topicId.empty(); };
    const bool hasLostId = std::ranges::any_of(partition.replicas, hasId) &&
                           std::ranges::any_of(partition.replicas, lacksId) && restoresAny;

    // The timestamps tell whether the first records were due for deletion. Tiered ones need their leader epochs.
    const auto lacksBeginning = [](const ReplicaState& each) {
        const bool lacksEpochs = !each.absent && each.epochs.empty() && each.start > Offset{0};
        return lacksEpochs || (!each.holes.empty() && !each.holes.front().isCorrupt() &&
                               each.holes.front().offsets.from <= each.start);
    };
    return changesTransactions || mayLoseKeys || hasLostId || std::ranges::any_of(partition.replicas, lacksBeginning);
}

ReplicaRepair repairOfReplica(const GatheredPartition& partition, const ReplicaComparison& comparison,
                              std::size_t replica, const std::multimap<std::size_t, const HostIncident*>& incidents,
                              bool mayLose)
{
    const ReplicaState& state = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    const SeenInCorruptBytes seen = seenByHosts(partition.name, replica, incidents);

    ReplicaRepair repair{.logDir = state.logDir};
    repair.hasOnlyRecords = std::ranges::none_of(partition.replicas, &ReplicaState::transactional) &&
                            !lacksCompactedOffsets(partition, needs);

    // A running replica fetches its end by itself.
    const bool isRestored = needsRestoring(partition, comparison, replica);
    std::vector<OffsetSpan> fills;
    std::ranges::transform(needs.fills, std::back_inserter(fills), &ReplicaFill::offsets);
    if (isRestored) {
        repair.restored = OffsetSet(fills).below(state.running ? state.end : comparison.end).size();
    }

    // What no donor gives back.
    const bool hasUnreplacedEnd = state.tail.isCorrupt() && state.end >= comparison.end;
    OffsetSet nowhere(needs.lost);
    if (hasUnreplacedEnd && seen.needsSalvage) {
        nowhere = nowhere | seen.lostHere.from(state.end) | OffsetSet({{state.end, state.end + 1}});
    } else if (hasUnreplacedEnd && nowhere.from(state.end).empty() && seen.correctable.from(state.end).empty()) {
        repair.destroyedFrom = state.end;
    }
    repair.restoresBits = !commonOffsets(nowhere, seen.correctable).empty();
    repair.lost = nowhere - seen.correctable;
    if (needs.mustReplaceDivergedEnd) {
        repair.replaced = OffsetSet({{*needs.divergedAt, state.end}});
    }
    if (!repair.lost.empty() || !repair.replaced.empty()) {
        repair.bound = repair.lost | repair.replaced | offsetsThatPlanMayList(state, comparison) |
                       seen.lostHere.from(comparison.end);
    }
    const bool hasCorruptBytes = state.tail.isCorrupt() || std::ranges::any_of(state.holes, &SurveyedHole::isCorrupt);
    repair.isExported = hasCorruptBytes && seen.mayBeReadable && (!repair.lost.empty() || repair.destroyedFrom);

    // Valid batches in the wrong place may be the records that seem lost, and a gap in the metadata log stops the node.
    const bool hasMisplacedBatches = std::ranges::any_of(comparison.needs, &ReplicaNeeds::restoreWouldDropBatches);
    const bool hasBegunEarlier = (!state.epochs.empty() && state.epochs.front().startOffset < state.start) ||
                                 !seen.lostHere.below(state.start).empty();
    const bool keepsNothing = comparison.end <= state.start;
    const bool isLossUncertain =
        !mayLose || hasMisplacedBatches || partition.isMetadataLog() || hasBegunEarlier || keepsNothing;
    const bool isDamageUnlisted = seen.needsSalvage && !isRestored && nowhere.empty();
    repair.isLeftToHost = (!repair.bound.empty() && isLossUncertain) || isDamageUnlisted;

    if (isRestored || !nowhere.empty()) {
        for (const std::size_t donor : donorsFor(partition, comparison, replica)) {
            repair.donors.insert(partition.replicas[donor].logDir);
        }
    }
    return repair;
}

} // namespace core
