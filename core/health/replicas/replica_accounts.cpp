#include "core/health/replicas/replica_accounts.h"

#include <algorithm>
#include <span>

#include "core/health/account/make_account.h"

namespace core {

namespace {

constexpr std::size_t kMostCuts = 1000; // so that scattered damage does not make the account grow with the log

/// The offsets that the replica should have and has not. What it only lags behind is none of them.
OffsetSet owedOffsets(const ReplicaState& state, bool withBytes)
{
    std::vector<OffsetSpan> spans;
    for (const ReplicaHole& hole : state.holes) {
        if (hole.bytes > 0 || !withBytes) {
            spans.push_back(hole.offsets);
        }
    }
    if (state.absent && !withBytes) {
        spans.push_back({{}, {INT64_MAX}});
    } else if (state.lostItsEnd() && (state.tail.bytes > 0 || !withBytes)) {
        spans.push_back({state.end, state.formerEnd});
    }
    return OffsetSet(std::move(spans));
}

OffsetSet explainedOffsets(const ReplicaFiles& replica, const Case& subject, const RunContext& context)
{
    OffsetTally tally;
    for (const BatchRun& run : replica.runs) {
        tally.addIntact(run.segment, run.offsets);
    }
    const Account account = accountOf(replica.files, tally, circumstancesIn(subject, replica.files, context), context);
    std::vector<OffsetSpan> spans;
    for (const AccountRange& range : account.ranges) {
        // Compaction is not among them: a survey leaves only those of its gaps as holes that are in doubt.
        const bool explains = range.state == OffsetState::Tiered || range.state == OffsetState::GivenUp ||
                              range.state == OffsetState::NotSent;
        if (explains) {
            spans.push_back(range.offsets);
        }
    }
    return OffsetSet(std::move(spans));
}

} // namespace

void explainHoles(SurveyedPartition& surveyed, const Case& subject, const RunContext& context)
{
    bool any = false;
    for (std::size_t i = 0; i < surveyed.files.size(); ++i) {
        ReplicaState& state = surveyed.partition.replicas[i];
        std::vector<OffsetSpan> gaps;
        for (const ReplicaHole& hole : state.holes) {
            if (hole.bytes == 0) {
                gaps.push_back(hole.offsets);
            }
        }
        if (!gaps.empty() && !state.isCopy()) {
            state.explained =
                commonOffsets(OffsetSet(std::move(gaps)), explainedOffsets(surveyed.files[i], subject, context));
            any = any || !state.explained.empty();
        }
    }
    if (any) {
        surveyed.comparison = compareReplicas(surveyed.partition);
    }
}

void addOtherReplicas(Account& account, const SurveyedPartition& surveyed, std::size_t replica)
{
    const ReplicaState& state = surveyed.partition.replicas[replica];
    const ReplicaNeeds& needs = surveyed.comparison.needs[replica];
    std::vector<OffsetSpan> fills;
    std::ranges::transform(needs.fills, std::back_inserter(fills), &ReplicaFill::offsets);
    const OffsetSet elsewhere = commonOffsets(OffsetSet(std::move(fills)), owedOffsets(state, false));
    if (const OffsetSet all = elsewhere | OffsetSet(needs.lost); state.absent && !all.empty()) {
        account.cutOut({{}, all.spans().back().to});
        for (AccountRange* const range : account.cutOut({{}, all.first()})) {
            *range = {.offsets = range->offsets, .state = OffsetState::Deleted, .site = AccountRange::Site::Beginning};
        }
    }
    const OffsetSet corrupt = owedOffsets(state, true);
    for (const OffsetSpan& span : std::span(elsewhere.spans()).first(std::min(elsewhere.spans().size(), kMostCuts))) {
        for (AccountRange* const range : account.cutOut(span)) {
            if (range->state < OffsetState::Corrupt) {
                const bool hasBytes = !commonOffsets(OffsetSet({range->offsets}), corrupt).empty();
                *range = {.offsets = range->offsets,
                          .state = hasBytes ? OffsetState::Corrupt : OffsetState::Missing,
                          .site = range->site,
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
