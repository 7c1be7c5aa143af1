#pragma once
// Gives every start in a finished procedure its proof. A step starts a broker in three cases only:
//   1. The permission is safe in the simulation of the steps before it.
//   2. It follows `seglens preview`, and the condition about the peers is shown.
//   3. Only the peers are unknown, and the step has the condition that other brokers lead.
// A start that stays unsafe after all steps is not advised. Its step says what it costs, and leaves it to the user.

#include "core/steps/step_order.h"

namespace core {

/// It quotes the permission (permission_words.h), since a host alone can prove no more than that.
inline constexpr const char* kPreviewOwnStartup =
    CORE_TEXT("core", "Go on only if a preview allows it or says \"own files will load\".");

/// Goes by StepBroker::proof. `procedure` comes from orderSteps().
void proveStarts(std::vector<Step>& procedure, std::span<const StepBroker> brokers);

/// Takes the place of proveStarts() in a check with fetched copies, which prove no start. The procedure ends before its
/// first start, and refers to the next merge.
void leaveStartsToMerge(std::vector<Step>& procedure);

/// Returns "Start broker 2.", still without its proof.
Step plainStart(const std::vector<std::size_t>& started, std::span<const StepBroker> brokers);

/// The same for the brokers that are stopped at the end of `steps`.
Step startAfter(std::span<const Step> steps, std::span<const StepBroker> brokers);

/// Says what is left if no proof can be had, as when a peer cannot return.
Text startWithoutProof(std::span<const StepBroker> brokers);

} // namespace core
