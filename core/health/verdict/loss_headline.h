#pragma once
// Completes the headline with the figures of loss.h. An incident's title speaks of its own partition only, so the
// totals are added to it, unless it has said them already.

#include "core/health/assessment.h"

namespace core {

/// A list of incidents shows at least this many titles, however long their reasons and steps are.
inline constexpr std::size_t kTitlesAlwaysListed = 5;

/// Adds what a start discards and what is lost for good to the title of the first incident that may state it, and to
/// the CaseIncident::titleInList of the incident that it belongs to.
void nameLossInHeadline(Assessment& assessment);

/// Returns the title of the first incident as it would be with this loss, as when an added replica restores a part.
Text headlineWithLoss(const Assessment& assessment, const Loss& loss);

/// Whether the title of some incident states the total that a start discards, after nameLossInHeadline().
bool headlineNamesDiscard(const Assessment& assessment);

} // namespace core
