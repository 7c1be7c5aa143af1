#pragma once
// The actions that move a broker off a disk with read errors (core/steps/disks/failing_disk_steps.h).

#include "core/steps/procedure/wording.h"

namespace core::act {

struct OffFailingDisk {
    enum Task : std::uint8_t {
        Stop,
        KeepStopped,
        MakeImage,
        MountImage,
        MakeFolder,
        Copy,
        PointAtCopy,
        CheckCopy,
        FollowMerge,
        FollowReport
    };
    Task task;
    std::string from = {}; // the directory on that disk
    std::string to = {};   // its copy
};
Text wordsOf(const OffFailingDisk& action, const Wording& wording);

} // namespace core::act

namespace core::caveat {

/// On a start whose preview may not see the other replicas.
struct OtherLeadersSuffice {};
Text wordsOf(const OtherLeadersSuffice& caveat, const Wording& wording);

} // namespace core::caveat
