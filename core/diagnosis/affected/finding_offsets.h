#pragma once
// Which intact records a finding keeps from consumers.

#include <span>

#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Whether the records in this state are intact, and only the way in which consumers get them is wrong.
constexpr bool concernsOnlyConsumers(RecordState state)
{
    return state == RecordState::Blocked || state == RecordState::Skipped || state == RecordState::Misindexed;
}

/// Whether the problem must be repaired before records in this state are safe.
bool bearsOnState(const Finding& problem, RecordState state);

/// Empty if they were not simulated.
std::span<const FetchEffect> simulatedEffectsOf(const Finding& finding);

bool isMisleadingIndex(const Finding& problem);
/// Whether any record of its segment may be concerned, because not all effects of the index were simulated.
bool hasUnsimulatedEffects(const Finding& problem);

/// The offsets that these problems put into a state that concernsOnlyConsumers(). They can reach beyond the log.
OffsetSet offsetsPutInto(RecordState state, std::span<const Finding* const> problems);

/// How many of these misindexed offsets are records that consumers miss or wrongly get, at most.
std::int64_t misindexedRecordsAmong(const OffsetSet& offsets, std::span<const Finding* const> problems);

} // namespace core
