#include "core/diagnosis/affected/finding_offsets.h"

#include <algorithm>
#include <set>

#include "core/diagnosis/affected/start_discard.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"

namespace core {

namespace {

constexpr Traits kOfAnyIndexFile = Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex;

bool putsIntoState(const Finding& problem, const FetchEffect& effect, RecordState state)
{
    if (state == RecordState::Misindexed) {
        return isMisleadingIndex(problem) && effect.kind != FetchEffect::Kind::Slow;
    }
    return state == RecordState::Skipped && !isMisleadingIndex(problem) && effect.missesRecords();
}

} // namespace

bool bearsOnState(const Finding& problem, RecordState state)
{
    if (state == RecordState::Misindexed) {
        return problem.has(kOfAnyIndexFile);
    }
    if (state == RecordState::Blocked) {
        return problem.has(Trait::OpenTransaction);
    }
    if (state == RecordState::Lacked && needsOnlyExport(problem)) {
        return false; // a tail that is left to the start keeps no other replica from being restored
    }
    return isAtLeast(problem.severity, Severity::Loss) || problem.cost.avoidable ||
           (state == RecordState::Discardable && disownsRecords(problem)) ||
           problem.has(Trait::Replicas | Trait::CorruptLog | Trait::CorruptHeader | Trait::WrongCrc |
                       Trait::MissingRecords | Trait::ReadError);
}

std::span<const FetchEffect> simulatedEffectsOf(const Finding& finding)
{
    return finding.consumers != nullptr ? finding.consumers->ranges : std::span<const FetchEffect>();
}

bool isMisleadingIndex(const Finding& problem)
{
    return problem.segment && problem.severity == Severity::Wrong && problem.has(kOfAnyIndexFile);
}

bool hasUnsimulatedEffects(const Finding& problem)
{
    return isMisleadingIndex(problem) && (problem.consumers == nullptr || problem.consumers->isPartial);
}

OffsetSet offsetsPutInto(RecordState state, std::span<const Finding* const> problems)
{
    std::vector<OffsetSpan> spans;
    for (const Finding* const problem : problems) {
        if (state == RecordState::Blocked && problem->has(Trait::OpenTransaction)) {
            if (const std::optional<TextArg> stable = problem->evidence.find("lastStableOffset")) {
                spans.push_back({Offset{stable->number}, Offset{INT64_MAX}});
            }
        }
        for (const FetchEffect& effect : simulatedEffectsOf(*problem)) {
            if (putsIntoState(*problem, effect, state)) {
                spans.push_back({effect.from, effect.endOfRecords()});
            }
        }
    }
    return OffsetSet(std::move(spans));
}

std::int64_t misindexedRecordsAmong(const OffsetSet& offsets, std::span<const Finding* const> problems)
{
    // The range of a transaction also has the records of other producers, so its effect counts its own.
    RecordCount inTransactions;
    std::vector<OffsetSpan> others;
    std::int64_t empty = 0;                // skipped offsets without a record
    std::set<const ConsumerEffects*> seen; // the findings of one file share theirs
    for (const Finding* const problem : problems) {
        if (!isMisleadingIndex(*problem) || !seen.insert(problem->consumers.get()).second) {
            continue;
        }
        if (problem->consumers != nullptr && problem->consumers->emptyOffsets > 0) {
            const OffsetSet listedElsewhere = offsetsPutInto(RecordState::Misindexed, {&problem, 1}) - offsets;
            empty += std::max<std::int64_t>(problem->consumers->emptyOffsets - listedElsewhere.size(), 0);
        }
        for (const FetchEffect& effect : simulatedEffectsOf(*problem)) {
            if (effect.kind == FetchEffect::Kind::ShowsAborted || effect.kind == FetchEffect::Kind::HidesCommitted) {
                inTransactions += RecordCount(effect.records);
            } else if (effect.kind != FetchEffect::Kind::Slow) {
                others.push_back({effect.from, effect.endOfRecords()});
            }
        }
    }
    const std::int64_t ofTransactions = (offsets - OffsetSet(std::move(others))).size();
    return offsets.size() - empty - ofTransactions + std::min(ofTransactions, inTransactions.count());
}

} // namespace core
