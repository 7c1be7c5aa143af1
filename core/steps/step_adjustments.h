#pragma once
// Changes to an incident's list of steps that do not depend on which rule gave the list. The tables in step_rules.cpp
// say for which incidents each is made, and in which order. No list is empty.

#include "core/steps/step_facts.h"

namespace core::adjust {

/// Unless the list ends with a check, appends the catalogue's way to verify the fix, if it has one.
void appendVerification(const IncidentFacts& incident, std::vector<Step>& steps);

/// Turns "start the broker and check its new log" into a check after the common start, because the procedure starts
/// each broker only once, after its repairs.
void recheckAfterStart(const IncidentFacts& incident, std::vector<Step>& steps);

/// Puts the step that confirms an inferred cause before all others.
void prependConfirmation(const IncidentFacts& incident, std::vector<Step>& steps);

/// Leaves all steps until the brokers run, unless one of them stops a broker.
void moveToRunningCluster(const IncidentFacts& incident, std::vector<Step>& steps);

/// Appends the steps for the group or topic that the incident affects. They wait until the brokers run.
void appendStepsForClient(const IncidentFacts& incident, std::vector<Step>& steps);

/// Gives the incident's partition to each step that has none of its own.
void namePartition(const IncidentFacts& incident, std::vector<Step>& steps);

/// Forbids the start that would follow the check, and says what that start lost in the rehearsal.
void holdBeforeCheck(const IncidentFacts& incident, std::vector<Step>& steps);

/// Makes the last piece of advice a condition of the start, unless a step already deals with what the start loses.
void turnAdviceIntoHold(const IncidentFacts& incident, std::vector<Step>& steps);

/// Leaves the problem to the next check if its steps were worked out for files that are about to be moved or replaced.
void postponeToNextCheck(const IncidentFacts& incident, std::vector<Step>& steps);

} // namespace core::adjust
