#pragma once
// The actions that rescue deleted segments from a running broker (core/remedy/steps/disks/rescue_steps.h).

#include "core/remedy/steps/procedure/wording.h"

namespace core::act {

inline constexpr Saying kLookIfBrokerRuns{
    TR("Do not stop the broker if it still runs. On its host, as its user, this lists the deleted "
       "segments that it has open. To rescue those, check its log directory there.")};
inline constexpr Saying kRescue{
    TR("Do not stop the broker yet. As its user, copy the deleted segments that it has open, and leave "
       "this command running. Producers can go on writing.")};
inline constexpr Saying kRescueInDoubt{
    TR("Do not stop the broker yet. It may still have the missing segments open. As its user, copy "
       "them, and leave this command running.")};
/// This quotes core/remedy/rescue/rescue.cpp.
inline constexpr Saying kStopAfterRescue{
    TR("When that says \"You can stop the broker now\", stop the broker from another terminal, but not "
       "its host, and turn off its automatic restart.")};
inline constexpr Saying kPutBack{TR("Put the segments back, with the records that were written since.")};
inline constexpr Saying kPutIntoCopyOfDisk{TR(
    "If you have copied deleted segments, put them into their partitions. This writes nothing to the failing disk.")};
inline constexpr Saying kCheckAfterRescue{TR("Check again. If that finds a problem, follow its steps instead.")};

} // namespace core::act

namespace core::caveat {

inline constexpr Sentence kSkipRescue{TR_N("If it finds nothing to rescue, skip the next %n steps."),
                                      "If it finds nothing to rescue, skip the next step."};
inline constexpr Saying kRestIsWithoutRescue{
    TR("The remaining steps are only for the case that there was nothing to rescue.")};
inline constexpr Saying kRescueOutsideContainer{
    TR("If the broker's container ends with it, run both rescue commands on the container's host, as "
       "root and with the host's path of the log directory.")};

} // namespace core::caveat
