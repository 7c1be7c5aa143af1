#include "core/steps/procedure/request_words.h"

namespace core {

namespace {

const char* wordsOfCollectorCall(bool isAgain, const Wording& wording)
{
    if (wording.isForCustomer()) {
        return isAgain ? CORE_TEXT("core", "Run the collector again, and send us its archive.")
                       : CORE_TEXT("core", "Run the collector, and send us its archive.");
    }
    return isAgain ? CORE_TEXT("core", "Run the collector again, and check its archive.")
                   : CORE_TEXT("core", "Run the collector, and check its archive.");
}

} // namespace

Text act::wordsOf(const RunCollector& run, const Wording& wording)
{
    const Text call = sentence(wordsOfCollectorCall(run.isAgain, wording));
    return run.isInsteadOfProgram ? sentence(CORE_TEXT("core", "If you may not run Seglens: %1"), {arg::text(call)})
                                  : call;
}

Text act::wordsOf(const AwaitAnswer& /*await*/, const Wording& wording)
{
    return sentence(
        wording.isForCustomer()
            ? CORE_TEXT("core", "Change no other file, and start or restart no broker, until our answer allows it.")
            : CORE_TEXT("core", "Change no other file, and start or restart no broker, until that answer allows it."));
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
    case AboutRequest::IsForUnseenReplicas:
        return sentence(CORE_TEXT("core", "These replicas may have the missing records. Adapt the paths to each host, "
                                          "and leave out a partition that it does not have."));
    case AboutRequest::IsForEveryNode:
        return sentence(CORE_TEXT("core", "Do the same on every other node."));
    case AboutRequest::HasNoAlternative:
        return sentence(CORE_TEXT("core", "Only Seglens on the host can show that the start is safe."));
    }
    return {};
}

} // namespace core
