#pragma once
// While a broker must not start, no step of any incident starts it. All steps pass here on their way to
// sortIntoSlots(), whether they come from the files, a server log, the output of --describe or the result of another
// host.
//
// The gate does not read a step's words. It relies on the marks of Action, which come from the tables that have the
// words: fixByStart(), startingBroker() and replacingLogDir() in the catalogue, and FixEffect for a logged message.

#include <span>

#include "core/diagnosis/answer_types/step.h"

namespace core {

/// Whether no broker may start before the next check because of this step. That is so for a Hold, and for a change by
/// hand that the files call for, because only a check shows what the changed log directory lacks.
bool forbidsStart(const Action& step);
/// Whether this advice must wait while a start is forbidden.
bool isGated(const Action& advice);

/// Returns the lists of all incidents unchanged if no step forbids a start. Otherwise advice that starts a broker, and
/// a server log's advice to change a log directory, are left to a later check. A step of the kind Start stays, because
/// it says how to start once its proof is there (prove_start.h).
std::vector<Actions> withoutForbiddenStarts(std::span<const Actions> byIncident);

/// The steps of a note stay outside the procedure of the problems, and must not contradict it:
///   - A note starts no broker while a problem or another note keeps one stopped.
///   - If there is such a procedure, the list of each note that holds a broker is appended to `ofProblems`, since it
///     says how that hold ends. The caller shows these lists with one of the problems.
void reconcileWithNotes(std::vector<Actions>& ofProblems, std::span<Actions> ofNotes);

} // namespace core
