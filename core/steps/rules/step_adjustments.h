#pragma once
// Changes to an incident's list of steps that do not depend on which rule gave the list. The tables in step_rules.cpp
// say for which incidents each is made, and in which order. Only
// the list of a problem that ends by itself is empty, and no addition is made to that.

#include "core/steps/rules/step_facts.h"

namespace core::adjust {

/// Unless the list ends with a check, appends the catalogue's way to verify the fix, if it has one.
void appendVerification(const IncidentFacts& incident, Actions& steps);

/// Turns "start the broker and check its new log" into a check after the common start, because the procedure starts
/// each broker only once, after its repairs.
/// Only for a problem from a server log, in a case that has repair commands.
void recheckAfterStart(const IncidentFacts& incident, Actions& steps);

/// Puts the step that confirms an inferred cause before all others.
/// Only for a cause whose row in the catalogue has such a step (`confirmFrom`).
void prependConfirmation(const IncidentFacts& incident, Actions& steps);

/// Only for a fix that is made with Kafka's tools, such as aborting a transaction. Leaves all steps until the brokers
/// run. A list that stops a broker works on files after all, and keeps its order.
void moveToRunningCluster(const IncidentFacts& incident, Actions& steps);

/// Appends the steps for the group or topic that the incident affects. They wait until the brokers run.
/// Only for an incident that has an affectedClient(), which always has steps in the catalogue (`stepsFrom`).
void appendStepsForClient(const IncidentFacts& incident, Actions& steps);

/// Gives the incident's partition to each step that has none of its own.
void namePartition(const IncidentFacts& incident, Actions& steps);

/// Makes the last piece of advice a condition of the start, or adds a hold if there is no advice. Does nothing if a
/// step already deals with what the start loses. Only for a problem that no repair ends, and that loses records when
/// the broker starts.
void turnAdviceIntoHold(const IncidentFacts& incident, Actions& steps);

/// Ends the list with the mark for a start that the user decides on. Only for a hold that no later check may lift.
void appendStartDespiteLoss(const IncidentFacts& incident, Actions& steps);

/// Only for a case in which the steps of another problem change files by hand. Leaves this problem to the
/// check after that, if it is on the same broker or if its steps work on the files of any broker.
void postponeToNextCheck(const IncidentFacts& incident, Actions& steps);

/// Only for a case in which room must be made on a disk. Leaves this problem to the check after that, if it is on the
/// same broker or if its steps work on the files of any broker.
void postponeUntilThereIsRoom(const IncidentFacts& incident, Actions& steps);

} // namespace core::adjust
