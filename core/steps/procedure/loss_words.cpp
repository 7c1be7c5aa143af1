#include "core/steps/procedure/loss_words.h"

#include "core/health/replicas/replica_phrases.h"

namespace core::act {

namespace {

const char* whereToLookForCopy(LookForCopy::Replicas replicas)
{
    switch (replicas) {
    case LookForCopy::Replicas::OnlyThisOne:
        return CORE_TEXT("core", "Look for a backup of %1. The replication factor is 1.");
    case LookForCopy::Replicas::AllLackThem:
        return CORE_TEXT("core", "Look for a backup of %1. No other replica has these records.");
    case LookForCopy::Replicas::Unknown:
        break;
    }
    return CORE_TEXT("core", "Look for a copy of %1 on another broker or in a backup.");
}

const char* useOfFoundCopy(const Wording& wording)
{
    if (!wording.action.command.empty()) {
        return CORE_TEXT("core", "If there is one, pass it as COPY, and accept no loss.");
    }
    return wording.isForCustomer() ? CORE_TEXT("core", "If there is one, tell us, and accept no loss.")
                                   : CORE_TEXT("core", "If there is one, restore from it, and accept no loss.");
}

} // namespace

Text wordsOf(const LookForCopy& look, const Wording& wording)
{
    const Text where = sentence(whereToLookForCopy(look.replicas), {arg::text(partitionDirsPhrase(look.partitions))});
    if (look.logDir.empty()) {
        return followedBy(where, sentence(useOfFoundCopy(wording)));
    }
    return followedBy(where, sentence(CORE_TEXT("core", "If you have one, or the old disk, copy those directories into "
                                                        "%1, and check again."),
                                      {arg::path(look.logDir)}));
}

Text wordsOf(const AcceptMissingRecords& accept, const Wording& /*wording*/)
{
    if (accept.isOfWholePartitions) {
        return sentence(CORE_TEXT("core", "If there is no copy, accept the loss. The partitions start empty."));
    }
    return sentence(
        CORE_TEXT("core", "If there is no copy, accept the loss. The broker can run without these records."));
}

Text wordsOf(const ResetGroupsBeyondEnd& reset, const Wording& /*wording*/)
{
    std::set<std::string> groups;
    std::set<std::string> partitions;
    for (const GroupReset& each : reset.resets) {
        groups.insert(each.group);
        partitions.insert(each.topic + '-' + std::to_string(each.partition));
    }

    std::vector<Text> names;
    names.reserve(groups.size());
    for (const std::string& group : groups) {
        names.push_back(sentence("%1", {arg::path(group)}));
    }
    return sentence(names.size() == 1 ? CORE_TEXT("core", "If the records stay lost, stop and reset group %1. It "
                                                          "stands beyond the new end of %2, and can skip new records.")
                                      : CORE_TEXT("core", "If the records stay lost, stop and reset groups %1. They "
                                                          "stand beyond the new end of %2, and can skip new records."),
                    {arg::text(listPhrase(names)), arg::text(partitionDirsPhrase(partitions))});
}

} // namespace core::act

namespace core::caveat {

Text wordsOf(const SameForOthers& others, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "Do the same for %1."), {arg::text(partitionDirsPhrase(others.partitions))});
}

Text wordsOf(const LeaderMayNeedRestart& /*caveat*/, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "If they have no leader after the startup, restart the broker once."));
}

Text wordsOf(const ShareToolMayLackOffset& /*caveat*/, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "If your version of the tool lacks --to-offset, use --to-earliest, which "
                                      "delivers the older records again."));
}

} // namespace core::caveat
