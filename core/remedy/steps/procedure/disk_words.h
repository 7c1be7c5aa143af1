#pragma once
// The actions for a cluster in which a disk was replaced or emptied (core/remedy/steps/disks/replaced_disks.h).

#include "core/remedy/steps/procedure/wording.h"

namespace core::act {

inline constexpr Saying kHoldEmptyBroker{
    TR("Do not start %1 yet, and turn off its automatic restart. If it is elected while it is empty, it "
       "serves empty logs, and any other replicas erase theirs.")};
inline constexpr Saying kConfirmMount{
    TR("Confirm that the right volume is mounted at %1. If the old data is still somewhere, do not go "
       "on: it needs a check first.")};
inline constexpr Saying kGiveDiskToUser{TR("Give the new disk to the user that runs the other brokers.")};
inline constexpr Saying kConfirmLeaders{
    TR("Go on only if this shows another broker leading every replicated partition of %1. Otherwise "
       "skip the format and the start, and add its output to the results.")};
inline constexpr Saying kConfirmQuorum{
    TR("Likewise, go on only if this shows another node as the LeaderId of the quorum.")};
inline constexpr Saying kFormatNewDisk{TR("Format the new disk for this cluster.")};
inline constexpr Saying kRestoreToNewDisk{
    TR("Restore the replicas from those copies, which you can delete afterwards.")};
inline constexpr Saying kCopyFromBackup{
    TR("None of these hosts has %1. If you have the old disk or a backup, copy those directories into %2 now.")};
inline constexpr Saying kAskUnseenPeers{TR("Add such a result from %1, which may have further records.")};
inline constexpr Saying kStartForAssignments{TR("Start %1 to learn the replica assignment.")};

} // namespace core::act

namespace core::caveat {

inline constexpr Saying kFetchesReplicas{TR("Keep the other brokers running until this command lists no partitions.")};

} // namespace core::caveat
