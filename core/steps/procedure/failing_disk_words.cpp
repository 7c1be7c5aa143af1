#include "core/steps/procedure/failing_disk_words.h"

namespace core {

Text act::wordsOf(const OffFailingDisk& action, const Wording& wording)
{
    const TextArg broker = wording.names(wording.action.brokers);
    const TextArg copy = arg::path(action.to);
    switch (action.task) {
    case OffFailingDisk::Stop:
        return sentence(
            CORE_TEXT("core", "Stop %1, and turn off its automatic restart. Write nothing to its failing disk."),
            {broker});
    case OffFailingDisk::KeepStopped:
        return sentence(CORE_TEXT("core", "Keep %1 stopped, and write nothing to its failing disk."), {broker});
    case OffFailingDisk::MakeImage:
        return sentence(CORE_TEXT("core", "The disk has many read errors, and may soon fail completely. As root, "
                                          "unmount its DEVICE and rescue it into the file IMAGE on another disk."));
    case OffFailingDisk::MountImage:
        return sentence(CORE_TEXT("core", "As root, mount the image at MOUNT_POINT, where the disk was. If you could "
                                          "make none, go on with the disk itself."));
    case OffFailingDisk::MakeFolder:
        return sentence(CORE_TEXT("core", "Create the folder %1 on another disk."), {copy});
    case OffFailingDisk::Copy:
        return sentence(CORE_TEXT("core",
                                  "As the files' owner, copy all that is readable to %1, a new folder on another disk. "
                                  "This must print \"Written to\". Read errors give exit code 3."),
                        {copy});
    case OffFailingDisk::PointAtCopy:
        return sentence(CORE_TEXT("core", "Replace %1 with %2 in the broker's settings (log.dirs, metadata.log.dir). "
                                          "Keep the old disk until the broker runs again."),
                        {arg::path(action.from), copy});
    case OffFailingDisk::CheckCopy:
        return sentence(CORE_TEXT(
            "core", "Check the copy, and follow the steps of that check. They restore what other replicas have."));
    case OffFailingDisk::FollowMerge:
        return sentence(CORE_TEXT("core", "Merge that result with those of the other hosts, and follow the steps of "
                                          "the merge. Start no broker until Seglens says that it \"can be started\"."));
    case OffFailingDisk::FollowReport:
        return sentence(CORE_TEXT("core", "Follow the steps in that report. Start no broker until those steps start "
                                          "it, or Seglens says that it \"can be started\"."));
    }
    return {};
}

Text caveat::wordsOf(const OtherLeadersSuffice& /*caveat*/, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "Where the only doubt is replicas that were not compared, it is enough that "
                                      "other brokers lead those partitions."));
}

} // namespace core
