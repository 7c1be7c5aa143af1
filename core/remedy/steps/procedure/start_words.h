#pragma once
// The words of a start, and of the condition that its basis puts on it.

#include "core/remedy/steps/procedure/start.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

/// Returns the gates of the start, its condition and the start itself, as one action for each step.
Actions spelledOut(const Start& start, std::span<const StepBroker> places);

// Each starts Action::brokers.
namespace act {

/// Has the command of the check.
struct CheckAndStart {};
Text wordsOf(const CheckAndStart& start, const Wording& wording);

/// Between two turns. Its command lists the under-replicated partitions.
inline constexpr Saying kStartAndAwaitIsr{TR("Start %1, and wait until this command lists no partitions.")};

/// The start stays unsafe after all steps.
inline constexpr Saying kLeaveStartToUser{
    TR("These steps do not make it safe to start %1. If nothing more can be saved, the start is your "
       "decision. Copy the affected partitions elsewhere first.")};

} // namespace act

namespace caveat {

/// What is left if no proof can be had, as when a peer cannot return.
inline constexpr Saying kStartWithoutProof{
    TR("Without that, a start is your decision. It can truncate logs, so it needs a fresh copy of the "
       "log directories first.")};

/// Of a preview that reads a server log with a failed run, and so cannot allow the start (permission_words.cpp).
inline constexpr Saying kLoggedFailureStays{
    TR("The answer \"Only a start can show that it is over\" also allows the start.")};

/// On the preview of a host, whose later steps send the result that has the next answer.
inline constexpr Saying kSkipOnlyStart{TR("Otherwise skip only the start.")};
/// The peers were judged on the repaired files, and a preview passes a log that is short.
inline constexpr Saying kSkipStartAfterFailedRepair{
    TR("Without that, or after a failed or declined repair, skip only the start.")};

// These quote permission_words.cpp, since a host alone can prove no more than that.
inline constexpr Saying kRepairMustAllowStart{
    TR("The repair must have allowed the start, or said \"own files will load\".")};
inline constexpr Saying kOwnFilesMustLoad{TR("Go on only if it allows the start or says \"own files will load\".")};

} // namespace caveat

} // namespace core
