#include "core/steps/procedure/request_words.h"

namespace core {

Text act::wordsOf(const RunCollector& run, const Wording& wording)
{
    const std::string& host = wording.action.host;
    const TextArg place = host.empty() ? arg::text(sentence(CORE_TEXT("core", "the broker's host"))) : arg::path(host);
    if (!run.isFirst) {
        return sentence(CORE_TEXT("core", "Do the same on %1."), {place});
    }
    if (!run.isInsteadOfProgram) {
        return sentence(CORE_TEXT("core", "Run the collector on %1, and send us its archive."), {place});
    }
    return sentence(
        wording.isForCustomer()
            ? CORE_TEXT("core", "If you may not run Seglens, run the collector on %1 instead, and send us its archive.")
            : CORE_TEXT("core", "If the customer may not run Seglens, ask for this archive of the collector from %1."),
        {place});
}

Text act::wordsOf(InRequest action, const Wording& wording)
{
    switch (action) {
    case AwaitAnswer:
        return sentence(
            wording.isForCustomer()
                ? CORE_TEXT("core", "Change no other file, and start or restart no broker, until our answer allows it.")
                : CORE_TEXT("core",
                            "Change no other file, and start or restart no broker, until that answer allows it."));
    case HoldUntilReport:
        return sentence(CORE_TEXT("core", "Do not start a broker yet."));
    case CheckStartupOfHost:
        return followedBy(
            sentence(CORE_TEXT("core", "Check what the startup reads, and any partition under suspicion.")),
            sentence(wording.isForCustomer()
                         ? CORE_TEXT("core", "Send us the file that this command writes. It has no records.")
                         : CORE_TEXT("core", "The full check can wait until the brokers run.")));
    case FollowNewReport:
        return followedBy(
            sentence(wording.isForCustomer()
                         ? CORE_TEXT("core", "Follow the steps of that report, or wait for our answer.")
                         : CORE_TEXT("core", "Follow the steps of that report.")),
            sentence(CORE_TEXT("core", "Until then, change no other file, and start or restart no broker.")));
    }
    return {};
}

Text caveat::wordsOf(const SizeOfRecords& records, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "It has {size} of records."), {records.size});
}

Text caveat::wordsOf(AboutRequest about, const Wording& /*wording*/)
{
    switch (about) {
    case AboutRequest::HasCredentials:
        return sentence(CORE_TEXT("core", "With -m, it can contain credentials."));
    case AboutRequest::NeedsNewCollector:
        return sentence(CORE_TEXT("core", "Use the seglens-collect of this Seglens version."));
    case AboutRequest::IsForEveryNode:
        return sentence(CORE_TEXT("core", "Do the same on any other node, even one with an empty disk."));
    }
    return {};
}

} // namespace core
