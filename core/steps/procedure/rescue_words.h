#pragma once
// The actions that rescue deleted segments from a running broker (core/steps/disks/rescue_steps.h).

#include "core/steps/procedure/wording.h"

namespace core::act {

enum class InRescue : std::uint8_t {
    KeepRunning,
    KeepRunningInDoubt,
    LookIfBrokerRuns,
    ChoosePlace,
    Copy,
    Stop,
    CopyAgain,
    PutBack,
    PutIntoCopyOfDisk,
    Check,
    DeleteCopies,
    GoOnIfNoneListed
};
Text wordsOf(InRescue action, const Wording& wording);

struct ListDeletedSegments {
    std::int64_t stepsOfRescue = 0; // which follow
};
Text wordsOf(const ListDeletedSegments& list, const Wording& wording);

} // namespace core::act
