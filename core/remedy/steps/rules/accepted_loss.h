#pragma once
// The way to a start if records are simply missing, as after a segment was deleted or a disk replaced. The user looks
// for a copy, and without one accepts the loss. The journal of that command lifts the hold on the start.

#include "core/remedy/steps/rules/step_facts.h"

namespace core {

/// Adds the commands that accept the missing records which the other repairs leave, and which nothing in the case can
/// supply. It leaves out one that a rehearsal shows to accept nothing.
void addAcceptanceOfMissingRecords(const CaseFacts& ofCase, ChosenRepairs& repairs);

/// Adds a caveat with the command that gives up what the finding's replica lacks. It is for a loss that the case does
/// not show to be final, so it is no step: nobody must run it merely for being next in the list.
void noteWayToGiveUp(Action& advice, const CaseFacts& ofCase, const Finding& finding);

/// Adds a caveat for each -delete or -future directory that has the records of a partition which is absent.
void nameSetAsideDirs(Action& advice, const IncidentFacts& incident);

namespace give {

/// Enlarge a disk that was full, if segments seem to have been moved off it. Otherwise empty.
Actions roomForMovedLogs(const IncidentFacts& incident);
/// Look for a backup, or for a replica that the case does not know of.
Actions lookForCopy(const IncidentFacts& incident);
/// Says which check will give the command that accepts the loss.
Actions checkToAcceptLoss(const IncidentFacts& incident);

} // namespace give

} // namespace core
