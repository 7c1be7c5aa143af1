#pragma once
// The permission to start in words. Every command, the report and the window show these sentences.

#include "core/diagnosis/answer_types/start_permission.h"

namespace core {

struct Assessment;

/// Returns one text for each state that a broker has, the worst first: "Do not start broker 2 yet. ...", "The start of
/// broker 3 is not proven safe. ..." and "Broker 1 can be started."
std::vector<Text> permissionSentences(const StartPermission& permission);

/// Returns the first of them without its reason, for a line that has no room for more. Empty if there is no broker.
Text permissionHeadline(const StartPermission& permission);

/// Returns those that allow no start as one text, without their reasons. Empty if there are none.
Text objectionHeadlines(const StartPermission& permission);

/// Returns the permission of the brokers that an answer with these steps speaks about.
StartPermission toldPermission(const Assessment& assessment);

/// Beside the titles of grave problems, the full reason of a hold would repeat one of them, with the figure of a single
/// partition. Empty if there is no hold, or no title explains it.
Text briefReasonOfHold(const Assessment& assessment);

/// Returns the permission for an answer to "what is wrong?". Empty for a fully read case without a problem. If there
/// are steps, its sentences stand above them, and leave out the safe starts.
std::vector<Text> shownPermission(const Assessment& assessment);

/// Returns what is said of the safe starts below the steps, since that is not the advice. Empty without steps.
Text permissionBelowSteps(const Assessment& assessment);

/// Returns those that follow a report's headline. A healthy case has them too, since the reader may be waiting to
/// start.
std::vector<Text> permissionAfterHeadline(const Assessment& assessment);

} // namespace core
