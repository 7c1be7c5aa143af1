#pragma once
// Finds the basis of a start (procedure/start.h), from StepBroker::proof and the actions before it.

#include "core/remedy/steps/procedure/procedure.h"

namespace core {

/// Returns the start of the brokers that are stopped at the end of `before`. If that stays unsafe, the result only says
/// what it costs, and leaves it to the user.
Start provenStart(const Procedure& before, Action start);

/// Adds that start behind all turns. Further advice to start is about the same brokers, and shares the first proof.
void addProvenStart(Procedure& procedure, Action start);

} // namespace core
