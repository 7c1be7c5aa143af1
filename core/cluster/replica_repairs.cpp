#include "core/cluster/replica_repairs.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/cluster/gather_replicas.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replica_states/compare_replicas.h"
#include "core/diagnosis/replica_states/donors.h"
#include "core/diagnosis/replica_states/find_fills.h"
#include "core/remedy/steps/command_lines/case_commands.h"

namespace core {

namespace {

/// Entries that are only missing, or that have outlived the end of the log, say nothing false.
bool showsFalseAborts(const Finding& finding)
{
    return finding.has(Trait::TxnIndex) && isProblem(finding) &&
           !finding.has(Trait::OutlivesFetching | Trait::DanglingEntry);
}

/// What the hosts have found in a partition, each in its own files.
struct SeenByHosts {
    OffsetSet correctable = {}; // on any replica
    OffsetSet lostHere = {};
    bool mayBeReadable = true; // the result of an older version does not say
    bool needsSalvage = false; // no lossless repair removes the corrupt bytes
    bool missesBeginning = false;
    bool missesEpochs = false;
    bool hasFalseAborts = false; // in its transaction index, so a restore may miss a marker that never existed
    std::size_t lostMarkers = 0;
};

SeenByHosts seenByHosts(const std::string& partition, std::size_t replica,
                        const std::multimap<std::size_t, const HostIncident*>& incidents)
{
    SeenByHosts seen;
    for (const auto& [index, incident] : incidents) {
        seen.needsSalvage = seen.needsSalvage || (index == replica && incident->repairs.salvages);
        for (const Finding& finding : index == replica ? incident->findings : std::span<const Finding>()) {
            seen.missesBeginning = seen.missesBeginning || isAmong(finding.id, kMissingBeginning);
            seen.missesEpochs = seen.missesEpochs || isAmong(finding.id, kLostLeaderEpochs);
            seen.hasFalseAborts = seen.hasFalseAborts || showsFalseAborts(finding);
            seen.lostMarkers += finding.has(Trait::LostMarker) ? 1U : 0U;
        }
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

bool hasForeignBatches(const ReplicaState& replica)
{
    return std::ranges::any_of(replica.holes, &SurveyedHole::holdsForeignBatches);
}

bool lacksFirstSegments(const ReplicaState& replica)
{
    return !replica.holes.empty() && !replica.holes[0].isCorrupt() && replica.holes[0].offsets.from <= replica.start;
}

/// Tells whether it takes the records themselves to choose a repair, or to bound its loss.
struct DoubtsOfRepair {
    const GatheredPartition& partition;
    const ReplicaComparison& comparison;
    const ReplicaState& state;
    const ReplicaNeeds& needs;
    const SeenByHosts& seen;
    const ReplicaRepair& repair;

    bool any() const
    {
        const bool isRestoreUncertain = mayLoseKeys() || hasDonorWithoutId() || hasDonorWithForeignBatches() ||
                                        isBeginningUnproven() || (seen.hasFalseAborts && seen.lostMarkers > 0);
        return mayChangeTransaction() || mayChangeHistory() || leavesLostEnd() ||
               (!repair.bound.empty() && isLossUncertain()) || (repair.restored > 0 && isRestoreUncertain);
    }

    /// The leader epochs of a lost end go with it. A replica that has diverged there may then have the newest history.
    bool mayChangeHistory() const
    {
        const auto divergesAtEnd = [this](const ReplicaNeeds& each) { return each.divergedAt == comparison.end; };
        return !repair.lost.from(comparison.end).empty() && std::ranges::any_of(comparison.needs, divergesAtEnd);
    }

    /// The others begin after its end, and have no batch to give. Its host would report the same loss after the repair.
    bool leavesLostEnd() const { return needs.outdated && state.lostItsEnd() && !needs.lacksAny(); }

    /// The host compares a common batch, and refuses a copy that has a foreign one in that place.
    bool hasDonorWithForeignBatches() const
    {
        return std::ranges::any_of(needs.fills, [this](const ReplicaFill& each) {
            return hasForeignBatches(partition.replicas[each.source]);
        });
    }

    /// Valid batches in the wrong place may be the records that seem lost. A gap in the metadata log stops the node.
    bool isLossUncertain() const
    {
        const bool hasBegunEarlier = (!state.epochs.empty() && state.epochs.front().startOffset < state.start) ||
                                     !seen.lostHere.below(state.start).empty() || hasSplitBeginning();
        const bool keepsNothing = comparison.end <= state.start;
        return !partition.hasAllReplicas() || partition.isMetadataLog() || hasBegunEarlier || keepsNothing ||
               std::ranges::any_of(comparison.needs, &ReplicaNeeds::restoreWouldDropBatches);
    }

    /// Only a part of the first segments can come back. The host gives that up too if the gap behind it had the marker
    /// of one of its transactions.
    bool hasSplitBeginning() const
    {
        if (!lacksFirstSegments(state)) {
            return false;
        }
        const OffsetSet beginning({state.holes.front().offsets});
        const bool isWhollyRestored = (beginning - filledOffsets(needs)).empty();
        const bool isWhollyGivenUp = (beginning - repair.bound).empty();
        return !isWhollyRestored && !isWhollyGivenUp;
    }

    /// No host misses the marker of a transaction that is open where the intact log ends.
    bool mayChangeTransaction() const
    {
        const bool endsCorrupt = std::ranges::any_of(partition.replicas, [this](const ReplicaState& each) {
            return each.tail.isCorrupt() && each.end >= comparison.end;
        });
        const bool losesEnd = !repair.lost.from(comparison.end).empty() || (endsCorrupt && repair.restored > 0);
        const bool lacksProof = seen.lostMarkers > (repair.bound.empty() ? partition.provenMarkers.size() : 0);
        return (lacksProof && (!needs.lost.empty() || repair.restored == 0)) ||
               (losesEnd && std::ranges::any_of(partition.replicas, &ReplicaState::transactional));
    }

    /// It takes two witnesses to tell a deleted key from a lost one. Batches of another log bring keys of their own.
    bool mayLoseKeys() const
    {
        const auto hasForeignKeys = [](const ReplicaState& each) {
            return hasForeignBatches(each) && each.retention && each.retention->onlyCompacts;
        };
        const auto isWhole = [](const ReplicaNeeds& each) { return !each.lacksAny() && !each.divergedAt; };
        const bool hasOlderKeys =
            !state.absent && !lacksFirstSegments(state) && lacksCompactedOffsets(partition, needs);
        return (hasOlderKeys || std::ranges::any_of(partition.replicas, hasForeignKeys)) &&
               std::ranges::count_if(comparison.needs, isWhole) < 2;
    }

    /// Only a common batch then proves that its copy is of the same log.
    bool hasDonorWithoutId() const
    {
        const auto hasId = [](const ReplicaState& each) { return !each.topicId.empty(); };
        const auto lacksId = [&](const ReplicaState& each) {
            return repair.donors.contains(each.logDir) && !hasId(each);
        };
        return std::ranges::any_of(partition.replicas, hasId) && std::ranges::any_of(partition.replicas, lacksId);
    }

    /// Tiered storage may have what its host does not miss. And beside a bad copy, new epochs would hide the loss.
    bool isBeginningUnproven() const
    {
        const bool isShown = seen.missesBeginning || state.running || state.earlyDeletion;
        return lacksFirstSegments(state) && (!isShown || seen.missesEpochs);
    }
};

} // namespace

ReplicaRepair repairOfReplica(const GatheredPartition& partition, const ReplicaComparison& comparison,
                              std::size_t replica, const std::multimap<std::size_t, const HostIncident*>& incidents)
{
    const ReplicaState& state = partition.replicas[replica];
    const ReplicaNeeds& needs = comparison.needs[replica];
    const SeenByHosts seen = seenByHosts(partition.name, replica, incidents);

    ReplicaRepair repair{.logDir = state.logDir};
    if (needs.restoreWouldDropBatches && !seen.needsSalvage) { // the host's own repair corrects their headers
        return repair;
    }
    const bool hasTransactions = std::ranges::any_of(partition.replicas, &ReplicaState::transactional);
    repair.hasOnlyRecords = !hasTransactions && !lacksCompactedOffsets(partition, needs);

    // A running replica fetches its end by itself.
    const bool isRestored = needsRestoring(partition, comparison, replica);
    if (isRestored) {
        repair.restored = filledOffsets(needs).below(state.running ? state.end : comparison.end).size();
    }

    // What no donor gives back.
    const bool hasUnreplacedEnd = state.tail.isCorrupt() && state.end >= comparison.end;
    OffsetSet nowhere(needs.lost);
    if (hasUnreplacedEnd && seen.needsSalvage) {
        nowhere = nowhere | seen.lostHere.from(state.end) | OffsetSet({{state.end, state.end + 1}});
    } else if (hasUnreplacedEnd && nowhere.from(state.end).empty() && seen.correctable.from(state.end).empty()) {
        repair.destroyedFrom = state.end;
    }
    repair.restoresBits = !commonOffsets(nowhere | OffsetSet(needs.tiered), seen.correctable).empty();
    std::vector<OffsetSpan> rewritten;
    for (const Offset marker : partition.provenMarkers) {
        if (partition.hasAllReplicas()) { // or the repair would wait for the original
            rewritten.push_back({marker, marker + 1});
        }
    }
    repair.lost = nowhere - seen.correctable - OffsetSet(std::move(rewritten));
    if (needs.mustReplaceDivergedEnd) {
        repair.replaced = OffsetSet({{*needs.divergedAt, state.end}});
    }
    if (!repair.lost.empty() || !repair.replaced.empty()) {
        repair.bound = repair.lost | repair.replaced | offsetsThatPlanMayList(state, comparison) |
                       seen.lostHere.from(comparison.end);
    }
    const bool hasCorruptBytes = state.tail.isCorrupt() || std::ranges::any_of(state.holes, &SurveyedHole::isCorrupt);
    repair.isExported = hasCorruptBytes && seen.mayBeReadable && (!repair.lost.empty() || repair.destroyedFrom);

    if (isRestored || !nowhere.empty()) {
        // Only all replicas show whose keys are foreign, and whether a beginning was due for deletion.
        const bool needsWitnesses = hasForeignBatches(state) || lacksFirstSegments(state);
        for (const std::size_t donor :
             needsWitnesses ? allDonorsFor(partition, replica) : donorsFor(partition, comparison, replica)) {
            repair.donors.insert(partition.replicas[donor].logDir);
        }
    }

    const bool isDamageUnlisted = seen.needsSalvage && !isRestored && nowhere.empty();
    repair.isUndecided = isDamageUnlisted || DoubtsOfRepair{partition, comparison, state, needs, seen, repair}.any();
    return repair;
}

} // namespace core
