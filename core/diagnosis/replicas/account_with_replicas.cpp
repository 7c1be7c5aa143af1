// The comparison of replicas changes an account in three ways, in this order:
//
//   1. If some of the replica's batches have turned out to be foreign, what the account concluded from them is undone.
//   2. A replica without a directory has no account of its own, so its ranges are taken from what the others have.
//   3. Offsets that the replica should have, and that another one can supply, become corrupt or missing with a copy.
//      Its own files may have suggested a harmless cause, such as compaction.
//
// `formerEnd` of a replica is where its log ended according to its checkpoints and indexes, and `end` is where its
// intact batches end.

#include "core/diagnosis/replicas/account_with_replicas.h"

#include <algorithm>
#include <span>

#include "core/diagnosis/replica_states/find_fills.h"
#include "core/diagnosis/replica_states/partition_outcome.h"

namespace core {

namespace {

/// Drops the offsets from `end` on.
void truncateAccountTo(Account& account, Offset end)
{
    const std::size_t rangesBeyondEnd = account.cutOut({end, account.end()}).size();
    account.ranges.resize(account.ranges.size() - rangesBeyondEnd);
}

/// Adds the offsets from the account's end up to `end` as missing. The call is made only for what it appends.
void extendAccountAsMissingTo(Account& account, Offset end)
{
    account.cutOut({Offset{0}, end});
}

/// Returns the first spans of `offsets`. Each span splits a range of the account, which must not grow with the log even
/// if the damage is scattered. Beyond the limit, the offset summary shows what the replica's own files suggest, and
/// does not say that another replica has the offsets. The findings about replicas and the restore go by the comparison,
/// which is not limited.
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

/// Step 1. The account has believed the offsets of the foreign batches. Take a log of offsets 0 to 499 with a foreign
/// batch at offset 9000 in its middle. The account then reaches to 9000, and takes the log's own later batches for
/// damage, because they step back. The survey knows better where the log ends and what is intact.
void disownForeignBatches(Account& account, const ReplicaState& state, const ReplicaNeeds& needs)
{
    // Offsets between `end` and `formerEnd` are a lost end of the log, and stay in the account.
    const Offset end = std::min(account.end(), std::max(state.end, state.formerEnd));
    truncateAccountTo(account, end);

    const OffsetSet intact = intactOffsetsOf(state, needs).below(end);
    for (const OffsetSpan& span : spansThatFitAccount(intact)) {
        for (AccountRange* const range : account.cutOut(span)) {
            if (isDamage(range->state)) {
                *range = {.offsets = range->offsets, .state = OffsetState::Readable};
            }
        }
    }
}

/// Step 2. `lacking` is all that the comparison wants this replica to have, which is the whole log from where the other
/// replicas start. If they have the offsets 60 to 99, then 60 to 99 are missing here. The offsets 0 to 59 count as
/// deleted, since retention or DeleteRecords has removed them on the others too.
void fillAccountOfAbsentReplica(Account& account, const OffsetSet& lacking)
{
    if (lacking.empty()) {
        return;
    }
    extendAccountAsMissingTo(account, lacking.spans().back().to);
    for (AccountRange* const range : account.cutOut({Offset{0}, lacking.first()})) {
        *range = {
            .offsets = range->offsets, .state = OffsetState::Deleted, .location = AccountRange::Location::Beginning};
    }
}

/// Step 3, for one range. `corrupt` is offsetsWithCorruptBytes().
void markAsOnOtherReplica(AccountRange& range, const OffsetSet& corrupt, const Witness& otherReplica)
{
    if (!isDamage(range.state)) {
        // The replica's own files gave a harmless explanation, such as compaction, but the survey has found damage
        // here. So the range is made anew. It keeps its place in the log, and whether tiered storage has it
        // (`uploaded`), because neither depends on that explanation.
        const bool hasCorruptBytes = !commonOffsets(OffsetSet({range.offsets}), corrupt).empty();
        range = {.offsets = range.offsets,
                 .state = hasCorruptBytes ? OffsetState::Corrupt : OffsetState::Missing,
                 .location = range.location,
                 .uploaded = range.uploaded};
    }

    // The other replica proves that the records should be here. So both kinds of doubt go: `unless`, as in "missing
    // unless the topic is compacted", and `inferred`, which says that the state is only likely. The witness says that
    // some other replica has the offsets, but not which one.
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

    // Of the offsets that the replica lacks, another replica has those in `needs.fills`, and none has `needs.lost`.
    const OffsetSet onOtherReplicas = commonOffsets(filledOffsets(needs), offsetsItShouldHaveButLacks(state));
    if (state.absent) {
        fillAccountOfAbsentReplica(account, onOtherReplicas | OffsetSet(needs.lost));
    }

    // cutOut() extends the account, so this also marks offsets that the replica's own files do not mention.
    const OffsetSet corrupt = offsetsWithCorruptBytes(state);
    for (const OffsetSpan& span : spansThatFitAccount(onOtherReplicas)) {
        for (AccountRange* const range : account.cutOut(span)) {
            markAsOnOtherReplica(*range, corrupt, {Witness::Kind::OtherReplica, span.from});
        }
    }
}

} // namespace core
