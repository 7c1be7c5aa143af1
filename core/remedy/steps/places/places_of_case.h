#pragma once
// Describes the brokers of a case to a procedure: what a stop takes offline, and what is shown about a start.

#include "core/remedy/steps/rules/step_facts.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

/// `ofProblems` are the lists of the problems, whose stops tell which brokers are back before a running one stops.
std::vector<StepBroker> stepBrokersOf(const Case& subject, std::span<const Actions> ofProblems);

/// Sets StepBroker::proof of `brokers`, which are those of the case. `preview` is the command for the files at hand.
void addStartProofs(std::span<StepBroker> brokers, const CaseFacts& ofCase, const ChosenRepairs& repairs,
                    const Command& preview);

} // namespace core
