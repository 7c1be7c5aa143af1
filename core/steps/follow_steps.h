#pragma once
// The steps are the only adviser. The catalogue has a general fix for each finding and each logged message, which knows
// nothing of the rest of a case: "Start a broker listed under Isr" erases all replicas if that broker's disk is empty.
// followSteps() rewrites such advice in the assessment itself, so whatever shows a finding needs no rule of its own.

#include "core/health/assessment.h"
#include "core/steps/slots/start_gate.h"

namespace core {

/// What becomes of general advice that starts a broker.
enum class AdviceGate : std::uint8_t {
    Open,        // every stopped broker can be started, or the case has none
    Conditional, // a start is not proven safe, or would only fail. The advice may be the very fix, so it gets a
                 // condition.
    Closed       // a start can cost records, so the advice is withheld
};

/// Goes by the permission to start, and by the steps if the assessment has them yet.
AdviceGate gateOf(const Assessment& assessment);

/// Returns the words that may be shown for this advice (fix_advice.h).
Text adviceBehind(AdviceGate gate, const Action& advice);
/// Applies the gate to the advice with which the answer ends, if it has any.
void applyGate(AdviceGate gate, LogAnswer& answer);

/// Whether the fix must not be shown before followSteps().
bool mayStepsChangeFix(const Finding& finding);

/// Makes the fixes of the findings, the answers to log lines and the verdict agree with the finished steps.
void followSteps(Assessment& assessment);

} // namespace core
