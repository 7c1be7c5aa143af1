#include "core/remedy/steps/procedure/request_words.h"

namespace core {

Text act::wordsOf(const RunCollector& run, const Wording& wording)
{
    const std::string& host = wording.action.host;
    const TextArg place = host.empty() ? arg::text(sentence(TR("the broker's host"))) : arg::path(host);
    if (!run.isFirst) {
        return sentence(TR("Do the same on %1."), {place});
    }
    if (!run.isInsteadOfProgram) {
        return sentence(TR("Run the collector on %1, and send us its archive."), {place});
    }
    return sentence(wording.isForCustomer()
                        ? TR("If you may not run Seglens, run the collector on %1 instead, and send us its archive.")
                        : TR("If the customer may not run Seglens, ask for this archive of the collector from %1."),
                    {place});
}

} // namespace core
