#pragma once
// The actions that move a broker off a disk with read errors (core/remedy/steps/disks/failing_disk_steps.h).

#include "core/remedy/steps/procedure/wording.h"

namespace core::act {

/// A rescue puts its segments into this copy.
struct CopyOffDisk {
    std::string to;
};
inline Text wordsOf(const CopyOffDisk& copy, const Wording& /*wording*/)
{
    return sentence(TR("As the files' owner, copy all that is readable to %1, a new folder on another "
                       "disk. This must print \"Written to\". Read errors give exit code 3."),
                    {arg::path(copy.to)});
}

inline constexpr Saying kStopOnFailingDisk{
    TR("Stop %1, and turn off its automatic restart. Write nothing to its failing disk.")};
inline constexpr Saying kKeepStoppedOnFailingDisk{TR("Keep %1 stopped, and write nothing to its failing disk.")};
inline constexpr Saying kMakeImage{
    TR("The disk has many read errors, and may soon fail completely. As root, unmount its DEVICE and "
       "rescue it into the file IMAGE on another disk.")};
inline constexpr Saying kMountImage{TR("As root, mount the image at MOUNT_POINT, where the disk was. If "
                                       "you could make none, go on with the disk itself.")};
inline constexpr Saying kMakeFolder{TR("Create the folder %1 on another disk.")};
inline constexpr Saying kPointAtCopy{
    TR("Replace %1 with %2 in the broker's settings (log.dirs, metadata.log.dir). Keep the old disk "
       "until the broker runs again.")};
inline constexpr Saying kCheckCopy{
    TR("Check the copy, and follow the steps of that check. They restore what other replicas have.")};
inline constexpr Saying kFollowMerge{
    TR("Merge that result with those of the other hosts, and follow the steps of the merge. Start no "
       "broker until Seglens says that it \"can be started\".")};
inline constexpr Saying kFollowReport{TR("Follow the steps in that report. Start no broker until those "
                                         "steps start it, or Seglens says that it \"can be started\".")};

} // namespace core::act

namespace core::caveat {

/// On a start whose preview may not see the other replicas.
inline constexpr Saying kOtherLeadersSuffice{TR(
    "Where the only doubt is replicas that were not compared, it is enough that other brokers lead those partitions.")};

} // namespace core::caveat
