#pragma once
// The steps that the rules in step_rules.cpp put together. These functions choose the words and the command; the rules
// decide when they are used.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// The parts of the list of a whole incident. Each returns no, one or several steps.
namespace give {

// These only mark a position in the list. sortIntoSlots() merges the marks of all incidents, and words them.

/// Stop the brokers on which the incident occurs, and all others that its repairs change.
Actions stop(const IncidentFacts& incident);
/// Stop only the brokers on which the incident occurs.
Actions stopOwnBrokers(const IncidentFacts& incident);
/// The same, but only if one of them runs.
Actions stopIfRunning(const IncidentFacts& incident);
/// The repair commands of the case run here, if it has any.
Actions repair(const IncidentFacts& incident);
/// Check the case again.
Actions check(const IncidentFacts& incident);

/// The fix in the catalogue's words, with the command of Kafka's tools if there is one.
Actions advice(const IncidentFacts& incident);
/// The steps that the catalogue lists for the fix.
Actions catalogueSteps(const IncidentFacts& incident);
/// The catalogue's way to confirm a cause that the files do not prove, if it has one.
Actions confirmation(const IncidentFacts& incident);
/// The steps for the group or topic that the incident affects, if any. They wait until the brokers run.
Actions stepsForClient(const IncidentFacts& incident);

/// Copy the partition from a broker that is not in the case, and restore from that copy.
Actions fetchCopy(const IncidentFacts& incident);
/// Before a repair gives up records of a partition whose replicas are unknown, says how to use one. Otherwise empty.
Actions hintAtOtherReplica(const IncidentFacts& incident);
/// One step for each of the first few occurrences that the repairs leave.
Actions adviceForUnrepaired(const IncidentFacts& incident);

/// Check the broker's own files, and not their copy, to get repair commands.
Actions checkOriginal(const IncidentFacts& incident);
/// Check again, and read the batches this time.
Actions checkInFull(const IncidentFacts& incident);
/// Extract the archive to get repair commands.
Actions extractFirst(const IncidentFacts& incident);
/// Start no broker, and make all files readable.
Actions grantAccess(const IncidentFacts& incident);
/// Fix the problem that leads the answer, such as an interrupted repair, and check again.
Actions fixFirstProblem(const IncidentFacts& incident);
/// Start the broker after a change by hand, which gives the start a preview.
Actions startAfterChange(const IncidentFacts& incident);
/// Start the broker, whose log recovery repairs the problem.
Actions startToRepair(const IncidentFacts& incident);

} // namespace give

/// Joins parts into one list.
Actions joinedActions(std::initializer_list<Actions> parts);

/// Whether the list stops a broker.
bool worksOnFiles(const Actions& steps);

/// Appends what one step of the catalogue comes to: nothing if `finding` lacks a fact that it names, and several steps
/// for the kind Repair. `finding` is the one whose row has `spec`: the incident's fix, its cause for a confirmation, or
/// an affected client. The kinds Stop, Repair and Check always concern the incident as a whole, and ignore `finding`.
void appendCatalogueStep(Actions& steps, const StepSpec& spec, const Finding& finding, const IncidentFacts& incident);

} // namespace core
