#include "core/health/replicas/replica_accounts.h"

#include <algorithm>
#include <span>

#include "core/offsets/log_beginning.h"
#include "core/offsets/make_account.h"
#include "core/offsets/tally_segments.h"
#include "core/replicas/partition_outcome.h"

namespace core {

namespace {

constexpr std::size_t kMostCuts = 1000; // so that scattered damage does not make the account grow with the log

/// The offsets that the replica should have and has not. What it only lags behind is none of them.
OffsetSet owedOffsets(const ReplicaState& state, bool withBytes)
{
    std::vector<OffsetSpan> spans;
    for (const SurveyedHole& hole : state.holes) {
        if (hole.isCorrupt() || !withBytes) {
            spans.push_back(hole.offsets);
        }
    }
    if (state.absent && !withBytes) {
        spans.push_back({{}, {INT64_MAX}});
    } else if (state.lostItsEnd() && (state.tail.isCorrupt() || !withBytes)) {
        spans.push_back({state.end, state.formerEnd});
    }
    return OffsetSet(std::move(spans));
}

OffsetTally tallyOfRuns(const ReplicaFiles& replica)
{
    OffsetTally tally;
    for (const BatchRun& run : replica.runs) {
        tally.addIntact(run.segment, run.offsets);
    }
    return tally;
}

/// The offsets between two segments that its own cleaner has not reached, and that are no hole yet.
std::vector<OffsetSpan> uncleanedGaps(const ReplicaFiles& replica, const ReplicaState& state)
{
    std::vector<OffsetSpan> gaps;
    auto run = replica.runs.begin();
    for (const Segment& segment : replica.files.segments) {
        OffsetSpan gap{segment.base, segment.nextBase.value_or(segment.base)};
        for (; run != replica.runs.end() && run->segment == segment.base; ++run) {
            gap.from = run->offsets.to;
        }
        if (gap.size() > 0 && replica.files.cleanerPoint <= gap.from && intactUntil(state, gap.from) >= gap.to) {
            gaps.push_back(gap);
        }
    }
    return gaps;
}

bool anyHasBatchIn(const SurveyedPartition& surveyed, OffsetSpan offsets)
{
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        if (!surveyed.comparison.needs[i].otherTopic && hasBatchIn(surveyed.files[i], offsets)) {
            return true;
        }
    }
    return false;
}

Account accountOfCompacted(const PartitionDir& partition, const RunContext& context)
{
    OffsetTally tally;
    for (const Segment& segment : partition.segments) {
        tallyBatches(tally, partition, segment, context);
    }
    GapCauses known = gapCausesOf(partition, {}, nullptr);
    known.cleanerSeen = true;
    return accountOf(partition, tally, known, context);
}

/// Batches that other replicas have proven foreign have displaced the log's own in its account.
void disownForeignBatches(Account& account, const ReplicaState& state, const ReplicaNeeds& needs)
{
    const Offset end = std::min(account.end(), std::max(state.end, state.formerEnd));
    const auto beyond = static_cast<std::ptrdiff_t>(account.cutOut({end, account.end()}).size());
    account.ranges.erase(account.ranges.end() - beyond, account.ranges.end());
    const OffsetSet intact = intactOffsetsOf(state, needs).below(end);
    for (const OffsetSpan& span : std::span(intact.spans()).first(std::min(intact.spans().size(), kMostCuts))) {
        for (AccountRange* const range : account.cutOut(span)) {
            if (isDamage(range->state)) {
                *range = {.offsets = range->offsets, .state = OffsetState::Readable};
            }
        }
    }
}

} // namespace

void addMissingSegments(SurveyedPartition& surveyed, const RunContext& context)
{
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        ReplicaState& state = surveyed.partition.replicas[i];
        std::vector<OffsetSpan> gaps = uncleanedGaps(surveyed.files[i], state);
        std::erase_if(gaps, [&surveyed](OffsetSpan gap) { return !anyHasBatchIn(surveyed, gap); });
        if (gaps.empty() || state.running || state.isCopy()) {
            continue;
        }
        const Account account = accountOfCompacted(surveyed.files[i].files, context);
        for (const OffsetSpan gap : gaps) {
            const AccountRange* const range = account.at(gap.from);
            if (range != nullptr && range->state == OffsetState::Missing) {
                const auto before = [gap](const SurveyedHole& each) { return each.offsets.from < gap.to; };
                state.holes.insert(std::ranges::find_if_not(state.holes, before), {gap});
            }
        }
    }
}

void addMissingUploads(SurveyedPartition& surveyed, RemoteUploads& uploads, const Settings& settings,
                       const RunContext& context)
{
    for (std::size_t i = 0; isTiered(settings) && i < surveyed.files.size(); ++i) {
        const PartitionDir& files = surveyed.files[i].files;
        ReplicaState& state = surveyed.partition.replicas[i];
        GapCauses known = gapCausesOf(files, settings, nullptr);
        addUploads(known, files, uploads, context);
        for (const AccountRange& range : beginningOf(files, known).ranges) {
            if (range.witness(Witness::Kind::LastUpload) != nullptr && range.offsets.to == state.start) {
                state.holes.insert(state.holes.begin(), {range.offsets});
                state.start = range.offsets.from;
            }
        }
    }
}

void explainHoles(SurveyedPartition& surveyed, const Case& subject, RemoteUploads& uploads, const Settings& settings,
                  const RunContext& context)
{
    bool any = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        ReplicaState& state = surveyed.partition.replicas[i];
        if (state.holes.empty() || state.isCopy()) {
            continue;
        }
        const ReplicaFiles& replica = surveyed.files[i];
        std::vector<OffsetSpan> missing;
        std::vector<OffsetSpan> corrupt;
        for (const SurveyedHole& hole : state.holes) {
            (hole.isCorrupt() ? corrupt : missing).push_back(hole.offsets);
        }

        std::vector<AccountRange>& explained = state.facts.explainedGaps;
        explained = explainCorruptOffsets(replica.files, OffsetSet(std::move(corrupt)), settings, uploads, context);
        if (!missing.empty()) {
            const std::vector<AccountRange> gaps = explainMissingOffsets(replica.files, OffsetSet(std::move(missing)),
                                                                         tallyOfRuns(replica), subject, context);
            explained.insert(explained.end(), gaps.begin(), gaps.end());
        }
        any = any || !explained.empty();
    }
    if (any) {
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
}

void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& state = surveyed.partition.replicas[replica];
    const ReplicaNeeds& needs = surveyed.comparison.needs[replica];
    if (!surveyed.files[replica].foreign.empty()) {
        disownForeignBatches(account, state, needs);
    }
    std::vector<OffsetSpan> fills;
    std::ranges::transform(needs.fills, std::back_inserter(fills), &ReplicaFill::offsets);
    const OffsetSet elsewhere = commonOffsets(OffsetSet(std::move(fills)), owedOffsets(state, false));
    if (const OffsetSet all = elsewhere | OffsetSet(needs.lost); state.absent && !all.empty()) {
        account.cutOut({{}, all.spans().back().to});
        for (AccountRange* const range : account.cutOut({{}, all.first()})) {
            *range = {.offsets = range->offsets,
                      .state = OffsetState::Deleted,
                      .location = AccountRange::Location::Beginning};
        }
    }
    const OffsetSet corrupt = owedOffsets(state, true);
    for (const OffsetSpan& span : std::span(elsewhere.spans()).first(std::min(elsewhere.spans().size(), kMostCuts))) {
        for (AccountRange* const range : account.cutOut(span)) {
            if (!isDamage(range->state)) {
                const bool hasBytes = !commonOffsets(OffsetSet({range->offsets}), corrupt).empty();
                *range = {.offsets = range->offsets,
                          .state = hasBytes ? OffsetState::Corrupt : OffsetState::Missing,
                          .location = range->location,
                          .uploaded = range->uploaded};
            }
            range->unless = AccountRange::Unless::Nothing;
            range->inferred = false;
            range->onOtherReplica = true;
            range->witnesses.push_back({Witness::Kind::OtherReplica, span.from});
        }
    }
}

} // namespace core
