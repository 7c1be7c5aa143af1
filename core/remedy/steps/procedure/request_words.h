#pragma once
// The actions that ask for what the next answer needs.

#include "core/remedy/steps/procedure/wording.h"

namespace core::act {

/// On Action::host. It is said below the steps.
struct RunCollector {
    bool isInsteadOfProgram = false; // for those who may not run Seglens on the host
    bool isFirst = true;             // of the calls for several hosts
    bool operator==(const RunCollector&) const = default;
};
Text wordsOf(const RunCollector& run, const Wording& wording);

inline constexpr Saying kHoldUntilReport{TR("Do not start a broker yet.")};
/// In the place of the full check, which would keep a large broker down.
inline constexpr Saying kCheckStartupOfHost{
    TR("Check what the startup reads, and any partition under suspicion. The full check can wait until "
       "the brokers run."),
    TR("Check what the startup reads, and any partition under suspicion. Send us the file that this "
       "command writes. It has no records.")};

// These end a procedure before the start. The second follows a step that has written a report on all files.
inline constexpr Saying kAwaitAnswer{
    TR("Change no other file, and start or restart no broker, until that answer allows it."),
    TR("Change no other file, and start or restart no broker, until our answer allows it.")};
inline constexpr Saying kFollowNewReport{
    TR("Follow the steps of that report. Until then, change no other file, and start or restart no broker."),
    TR("Follow the steps of that report, or wait for our answer. Until then, change no other file, and "
       "start or restart no broker.")};

} // namespace core::act

namespace core::caveat {

inline constexpr Saying kSizeOfRecords{TR("It has {size} of records.")};
inline constexpr Saying kHasCredentials{TR("With -m, it can contain credentials.")};
inline constexpr Saying kNeedsNewCollector{TR("Use the seglens-collect of this Seglens version.")};
inline constexpr Saying kIsForEveryNode{TR("Do the same on any other node, even one with an empty disk.")};

} // namespace core::caveat
