#pragma once
// Finds out for each broker of a case what is shown about its start after the steps, and how to preview the rest.

#include "core/steps/step_facts.h"
#include "core/steps/step_order.h"

namespace core {

/// Sets StepBroker::proof of `brokers`, which are those of the case. `preview` is the command for the files at hand.
void addStartProofs(std::span<StepBroker> brokers, const CaseFacts& ofCase, const ChosenRepairs& repairs,
                    const Command& preview);

} // namespace core
