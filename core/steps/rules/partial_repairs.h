#pragma once
// The repair on the host of a partition of which only some segments were sent. It cannot be simulated here, but the
// damaged segments are enough to write it: the host plans again, and refuses to lose more than they show.

#include "core/steps/rules/step_facts.h"

namespace core {

/// Appends those commands, and marks the candidates that they are for as resolved. Does nothing unless the steps are
/// for the origin.
void addRepairsOfPartialCopies(const CaseFacts& ofCase, ChosenRepairs& repairs);

/// Whether one of these steps is such a command for the finding's replica.
bool hasRepairOfPartialCopy(const CaseFacts& ofCase, const Actions& steps, const Finding& finding);

} // namespace core
