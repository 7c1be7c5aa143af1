#include "core/remedy/steps/procedure/cluster_words.h"

#include "core/base/kafka_names.h"
#include "core/diagnosis/replicas/replica_phrases.h"

namespace core {

namespace {

Text workOfRepairFromResults(const act::RepairFromResults& repair)
{
    const Sentence counted = repair.isRestoredExact ? Sentence{TR_N("%n records"), "%n record"}
                                                    : Sentence{TR_N("up to %n records"), "up to %n record"};
    const TextArg records = arg::text({counted, {}, repair.restored});

    if (!repair.givenUp.empty()) {
        return sentence(repair.restored > 0 ? TR("Restore %2 of %1, and accept the loss of the rest.")
                                            : TR("Repair %1, and accept the loss of what no replica has."),
                        {act::logsOfCluster(repair.givenUp), records});
    }
    if (repair.repaired.empty()) {
        return sentence(TR("Restore %1 from the fetched files."), {records});
    }
    return sentence(repair.restored > 0 ? TR("Restore %2 from the fetched files, and repair %1.") : TR("Repair %1."),
                    {act::logsOfCluster(repair.repaired), records});
}

} // namespace

TextArg act::logsOfCluster(const std::set<std::string>& partitions)
{
    const bool isMetadataLog = partitions.size() == 1 && partitions.contains(kClusterMetadataDir);
    return arg::text(isMetadataLog ? sentence(TR("the metadata log")) : partitionDirsPhrase(partitions));
}

Text act::wordsOf(const FetchFromDonor& fetch, const Wording& /*wording*/)
{
    Text text = sentence(fetch.bytes > 0 ? TR("Fetch %1 from %2 (%3).") : TR("Fetch %1 from %2."),
                         {logsOfCluster(fetch.partitions), arg::path(fetch.donor), arg::fileSize(fetch.bytes)});
    if (!fetch.isInContainer) {
        return text;
    }
    return followedBy(text, sentence(TR("Run the first tar in a container with that broker's volumes, "
                                        "and pass its output on.")));
}

Text act::wordsOf(const RepairFromResults& repair, const Wording& /*wording*/)
{
    return followedBy(workOfRepairFromResults(repair), sentence(TR("This can be undone.")));
}

Text act::wordsOf(const CheckForAdvice& check, const Wording& wording)
{
    const Text problem =
        check.findingId.empty() ? sentence(TR("this problem")) : sentence("%1", {arg::name(check.findingId)});
    if (wording.action.kind == StepSpec::Hold) {
        return sentence(TR("Do not start a broker yet. Run this check, and follow its advice on %1. "
                           "Take no repair from it, because it does not see the other hosts."),
                        {problem});
    }
    if (wording.action.startsBroker) {
        return sentence(TR("Run this check, and follow its advice on %1. That includes a start. Take no "
                           "repair from it, because it does not see the other hosts."),
                        {problem});
    }
    return sentence(TR("Run this check, and follow its advice on %1. Take no repair and no start from "
                       "it, because it does not see the other hosts."),
                    {problem});
}

} // namespace core
