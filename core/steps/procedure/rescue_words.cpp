#include "core/steps/procedure/rescue_words.h"

namespace core {

Text act::wordsOf(InRescue action, const Wording& /*wording*/)
{
    switch (action) {
    case InRescue::KeepRunning:
        return sentence(CORE_TEXT("core", "Do not stop the broker yet, and let nothing delete more files. It still has "
                                          "the deleted segments open, and they vanish when it ends."));
    case InRescue::KeepRunningInDoubt:
        return sentence(CORE_TEXT("core", "Do not stop the broker yet, and let nothing delete more files. It may still "
                                          "have the missing segments open, and they vanish when it ends."));
    case InRescue::LookIfBrokerRuns:
        return sentence(
            CORE_TEXT("core", "Do not stop the broker if it still runs. On its host, as its user, this lists the "
                              "deleted segments that it has open. To rescue those, check its log directory there."));
    case InRescue::ChoosePlace:
        return sentence(
            CORE_TEXT("core", "If the broker's container ends with it, run the shell commands on the container's host, "
                              "under the broker's user ID and with the host's path of the log directory."));
    case InRescue::Copy:
        return sentence(CORE_TEXT("core", "As the broker's user, copy the deleted segments at once. A background "
                                          "process then keeps them open, and producers can go on writing."));
    case InRescue::Stop:
        return sentence(CORE_TEXT(
            "core", "If that succeeded, stop the broker, but not its host, and turn off its automatic restart."));
    case InRescue::CopyAgain:
        return sentence(CORE_TEXT("core", "Copy the segments again, to get the records that were written since."));
    case InRescue::PutBack:
        return sentence(CORE_TEXT("core", "Put the segments back, with the records that were written since."));
    case InRescue::PutIntoCopyOfDisk:
        return sentence(CORE_TEXT("core", "If you have copied deleted segments, put them into their partitions. This "
                                          "writes nothing to the failing disk."));
    case InRescue::Check:
        return sentence(CORE_TEXT(
            "core",
            "Check again. If that finds a problem, such as missing indexes, follow its steps up to the start."));
    case InRescue::DeleteCopies:
        return sentence(CORE_TEXT("core", "Once consumers can read the rescued records, delete the copies."));
    case InRescue::GoOnIfNoneListed:
        return sentence(CORE_TEXT("core", "Go on only if no deleted segment was listed."));
    }
    return {};
}

Text act::wordsOf(const ListDeletedSegments& list, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "As the broker's user, list the deleted segments that it has open. If it has "
                                      "none, skip the next %1 steps."),
                    {arg::count(list.stepsOfRescue)});
}

} // namespace core
