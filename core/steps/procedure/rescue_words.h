#pragma once
// The actions that rescue deleted segments from a running broker (core/steps/disks/rescue_steps.h).

#include "core/steps/procedure/wording.h"

namespace core::act {

enum class InRescue : std::uint8_t {
    LookIfBrokerRuns,
    Copy,
    CopyInDoubt,
    Stop,
    PutBack,
    PutIntoCopyOfDisk,
    Check,
    GoOnWithoutRescue
};
Text wordsOf(InRescue action, const Wording& wording);

} // namespace core::act

namespace core::caveat {

struct SkipRescue {
    std::int64_t steps = 0; // which follow
    bool operator==(const SkipRescue&) const = default;
};
Text wordsOf(const SkipRescue& caveat, const Wording& wording);

struct RescueOutsideContainer {};
Text wordsOf(const RescueOutsideContainer& caveat, const Wording& wording);

} // namespace core::caveat
