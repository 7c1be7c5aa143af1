#include "core/steps/procedure/rescue_words.h"

namespace core {

Text act::wordsOf(InRescue action, const Wording& /*wording*/)
{
    switch (action) {
    case InRescue::LookIfBrokerRuns:
        return sentence(
            CORE_TEXT("core", "Do not stop the broker if it still runs. On its host, as its user, this lists the "
                              "deleted segments that it has open. To rescue those, check its log directory there."));
    case InRescue::Copy:
        return sentence(CORE_TEXT("core", "Do not stop the broker yet. As its user, copy the deleted segments that it "
                                          "has open, and leave this command running. Producers can go on writing."));
    case InRescue::CopyInDoubt:
        return sentence(CORE_TEXT("core", "Do not stop the broker yet. It may still have the missing segments open. As "
                                          "its user, copy them, and leave this command running."));
    case InRescue::Stop: // this quotes core/rescue/rescue.cpp
        return sentence(CORE_TEXT("core", "When that says \"You can stop the broker now\", stop the broker from "
                                          "another terminal, but not its host, and turn off its automatic restart."));
    case InRescue::PutBack:
        return sentence(CORE_TEXT("core", "Put the segments back, with the records that were written since."));
    case InRescue::PutIntoCopyOfDisk:
        return sentence(CORE_TEXT("core", "If you have copied deleted segments, put them into their partitions. This "
                                          "writes nothing to the failing disk."));
    case InRescue::Check:
        return sentence(CORE_TEXT("core", "Check again. If that finds a problem, follow its steps instead."));
    case InRescue::GoOnWithoutRescue:
        return sentence(CORE_TEXT("core", "Go on only if there was nothing to rescue."));
    }
    return {};
}

Text caveat::wordsOf(const SkipRescue& caveat, const Wording& /*wording*/)
{
    return {{CORE_TEXT_N("core", "If it finds nothing to rescue, skip the next %n steps."),
             "If it finds nothing to rescue, skip the next step."},
            {},
            caveat.steps};
}

Text caveat::wordsOf(const RescueOutsideContainer& /*caveat*/, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "If the broker's container ends with it, run both rescue commands on the "
                                      "container's host, as root and with the host's path of the log directory."));
}

} // namespace core
