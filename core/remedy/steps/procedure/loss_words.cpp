#include "core/remedy/steps/procedure/loss_words.h"

#include "core/diagnosis/replicas/replica_phrases.h"

namespace core::act {

namespace {

const char* whereToLookForCopy(LookForCopy::Replicas replicas)
{
    switch (replicas) {
    case LookForCopy::Replicas::OnlyThisOne:
        return TR("Look for a backup of %1. The replication factor is 1.");
    case LookForCopy::Replicas::AllLackThem:
        return TR("Look for a backup of %1. No other replica has these records.");
    case LookForCopy::Replicas::Unknown:
        break;
    }
    return TR("Look for a copy of %1 on another broker or in a backup.");
}

const char* useOfFoundCopy(const LookForCopy& look, const Wording& wording)
{
    if (!wording.action.command.empty()) {
        // The alternative gives up all these partitions at once, so it must wait for a copy of any of them.
        return look.partitions.size() > 1
                   ? TR("If there is one, pass it as COPY, even for only some of them, and check again.")
                   : TR("If there is one, pass it as COPY, and accept no loss.");
    }
    return wording.isForCustomer() ? TR("If there is one, tell us, and accept no loss.")
                                   : TR("If there is one, restore from it, and accept no loss.");
}

} // namespace

Text wordsOf(const LookForCopy& look, const Wording& wording)
{
    const Text where = sentence(whereToLookForCopy(look.replicas), {partitionDirsPhrase(look.partitions)});
    if (look.logDir.empty()) {
        return followedBy(where, sentence(useOfFoundCopy(look, wording)));
    }
    return followedBy(where, sentence(TR("If you have one, or the old disk, copy those directories into "
                                         "%1, and check again."),
                                      {arg::path(look.logDir)}));
}

Text wordsOf(const AcceptMissingRecords& accept, const Wording& /*wording*/)
{
    if (accept.isOfWholePartitions) {
        return sentence(TR("If there is no copy, accept the loss. The partitions start empty."));
    }
    return sentence(TR("If there is no copy, accept the loss. The broker can run without these records."));
}

} // namespace core::act
