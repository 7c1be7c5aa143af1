// The comparison of replicas changes an account in three ways, in this order:
//
//   1. If some of the replica's batches have turned out to be foreign, what the account concluded from them is undone.
//   2. A replica without a directory has no account of its own, so its ranges are taken from what the others have.
//   3. Offsets that the replica should have, and that another one can supply, become corrupt or missing with a copy.
//      Its own files may have suggested a harmless cause, such as compaction.

#include "core/health/replicas/account_with_replicas.h"

#include <algorithm>
#include <span>

#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

/// Each span splits a range of the account, which must not grow with the log even if the damage is scattered.
std::span<const OffsetSpan> spansThatFitAccount(const OffsetSet& offsets)
{
    constexpr std::size_t kMostSpans = 1000;
    return std::span(offsets.spans()).first(std::min(offsets.spans().size(), kMostSpans));
}

/// The offsets that the replica should have and has not. Those by which it merely lags behind are not among them.
OffsetSet offsetsItShouldHaveButLacks(const ReplicaState& state)
{
    std::vector<OffsetSpan> spans;
    for (const SurveyedHole& hole : state.holes) {
        spans.push_back(hole.offsets);
    }
    if (state.absent) {
        spans.push_back({Offset{0}, Offset{INT64_MAX}});
    } else if (state.lostItsEnd()) {
        spans.push_back({state.end, state.formerEnd});
    }
    return OffsetSet(std::move(spans));
}

/// The offsets in whose place the replica has corrupt bytes.
OffsetSet offsetsWithCorruptBytes(const ReplicaState& state)
{
    std::vector<OffsetSpan> spans;
    for (const SurveyedHole& hole : state.holes) {
        if (hole.isCorrupt()) {
            spans.push_back(hole.offsets);
        }
    }
    if (state.lostItsEnd() && state.tail.isCorrupt()) {
        spans.push_back({state.end, state.formerEnd});
    }
    return OffsetSet(std::move(spans));
}

/// Step 1. The account has believed the offsets of the foreign batches. If those are high, it reaches too far, and has
/// taken the log's own later batches for damage.
void disownForeignBatches(Account& account, const ReplicaState& state, const ReplicaNeeds& needs)
{
    const Offset end = std::min(account.end(), std::max(state.end, state.formerEnd));
    const std::size_t rangesBeyondEnd = account.cutOut({end, account.end()}).size();
    account.ranges.resize(account.ranges.size() - rangesBeyondEnd);

    const OffsetSet intact = intactOffsetsOf(state, needs).below(end);
    for (const OffsetSpan& span : spansThatFitAccount(intact)) {
        for (AccountRange* const range : account.cutOut(span)) {
            if (isDamage(range->state)) {
                *range = {.offsets = range->offsets, .state = OffsetState::Readable};
            }
        }
    }
}

/// Step 2. All offsets up to the last `lacking` one are missing, except that those before the first count as deleted.
void fillAccountOfAbsentReplica(Account& account, const OffsetSet& lacking)
{
    if (lacking.empty()) {
        return;
    }
    account.cutOut({Offset{0}, lacking.spans().back().to}); // adds the offsets as missing
    for (AccountRange* const range : account.cutOut({Offset{0}, lacking.first()})) {
        *range = {
            .offsets = range->offsets, .state = OffsetState::Deleted, .location = AccountRange::Location::Beginning};
    }
}

/// Step 3, for one range. `corrupt` is offsetsWithCorruptBytes().
void markAsOnOtherReplica(AccountRange& range, const OffsetSet& corrupt, const Witness& otherReplica)
{
    if (!isDamage(range.state)) {
        const bool hasCorruptBytes = !commonOffsets(OffsetSet({range.offsets}), corrupt).empty();
        range = {.offsets = range.offsets,
                 .state = hasCorruptBytes ? OffsetState::Corrupt : OffsetState::Missing,
                 .location = range.location,
                 .uploaded = range.uploaded};
    }

    // The other replica proves that the records should be here, so no doubt is left.
    range.unless = AccountRange::Unless::Nothing;
    range.inferred = false;
    range.onOtherReplica = true;
    range.witnesses.push_back(otherReplica);
}

} // namespace

void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& state = surveyed.partition.replicas[replica];
    const ReplicaNeeds& needs = surveyed.comparison.needs[replica];
    if (!surveyed.files[replica].foreign.empty()) {
        disownForeignBatches(account, state, needs);
    }

    std::vector<OffsetSpan> fills;
    std::ranges::transform(needs.fills, std::back_inserter(fills), &ReplicaFill::offsets);
    const OffsetSet onOtherReplicas = commonOffsets(OffsetSet(std::move(fills)), offsetsItShouldHaveButLacks(state));
    if (state.absent) {
        fillAccountOfAbsentReplica(account, onOtherReplicas | OffsetSet(needs.lost));
    }

    const OffsetSet corrupt = offsetsWithCorruptBytes(state);
    for (const OffsetSpan& span : spansThatFitAccount(onOtherReplicas)) {
        for (AccountRange* const range : account.cutOut(span)) {
            markAsOnOtherReplica(*range, corrupt, {Witness::Kind::OtherReplica, span.from});
        }
    }
}

} // namespace core
