#pragma once
// The words of a start, and of the condition that its basis puts on it.

#include "core/steps/procedure/start.h"
#include "core/steps/procedure/wording.h"

namespace core {

/// Returns the gates of the start, its condition and the start itself, as one action for each step.
Actions spelledOut(const Start& start, std::span<const StepBroker> places);

/// Words an act::CheckAndStart without its check, after a repair that ends with the permission. Empty if a node ID is
/// unknown.
Text startByPermissionOfRepair(const Wording& wording);

// Each starts Action::brokers.
namespace act {

/// Has the command of the check.
struct CheckAndStart {};
Text wordsOf(const CheckAndStart& start, const Wording& wording);

/// Between two turns. Its command lists the under-replicated partitions.
struct StartAndAwaitIsr {};
Text wordsOf(const StartAndAwaitIsr& start, const Wording& wording);

/// The start stays unsafe after all steps.
struct LeaveStartToUser {};
Text wordsOf(const LeaveStartToUser& start, const Wording& wording);

} // namespace act

namespace caveat {

/// What is left if no proof can be had, as when a peer cannot return.
struct StartWithoutProof {};
Text wordsOf(const StartWithoutProof& caveat, const Wording& wording);

/// Of a preview that reads a server log with a failed run, and so cannot allow the start (permission_words.cpp).
struct LoggedFailureStays {};
Text wordsOf(const LoggedFailureStays& caveat, const Wording& wording);

/// On the preview of a host, whose later steps send the result that has the next answer.
struct SkipOnlyStart {
    bool needsRepairs = false; // the peers were judged on the repaired files, and a preview passes a log that is short
};
Text wordsOf(const SkipOnlyStart& caveat, const Wording& wording);

} // namespace caveat

} // namespace core
