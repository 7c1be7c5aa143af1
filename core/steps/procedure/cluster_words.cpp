#include "core/steps/procedure/cluster_words.h"

#include "core/base/kafka_names.h"
#include "core/health/replicas/replica_phrases.h"

namespace core {

namespace {

TextArg logsOfCluster(const std::set<std::string>& partitions)
{
    const bool isMetadataLog = partitions.size() == 1 && partitions.contains(kClusterMetadataDir);
    return arg::text(isMetadataLog ? sentence(CORE_TEXT("core", "the metadata log")) : partitionDirsPhrase(partitions));
}

Text workOfRepairFromResults(const act::RepairFromResults& repair)
{
    const Sentence counted = repair.isRestoredExact
                                 ? Sentence{CORE_TEXT_N("core", "%n records"), "%n record"}
                                 : Sentence{CORE_TEXT_N("core", "up to %n records"), "up to %n record"};
    const TextArg records = arg::text({counted, {}, repair.restored});

    if (!repair.givenUp.empty()) {
        return sentence(repair.restored > 0
                            ? CORE_TEXT("core", "Restore %2 of %1, and accept the loss of the rest.")
                            : CORE_TEXT("core", "Repair %1, and accept the loss of what no replica has."),
                        {logsOfCluster(repair.givenUp), records});
    }
    if (repair.repaired.empty()) {
        return sentence(CORE_TEXT("core", "Restore %1 from the fetched files."), {records});
    }
    return sentence(repair.restored > 0 ? CORE_TEXT("core", "Restore %2 from the fetched files, and repair %1.")
                                        : CORE_TEXT("core", "Repair %1."),
                    {logsOfCluster(repair.repaired), records});
}

} // namespace

Text act::wordsOf(const FetchFromDonor& fetch, const Wording& /*wording*/)
{
    Text text =
        sentence(fetch.bytes > 0 ? CORE_TEXT("core", "Fetch %1 from %2 (%3).") : CORE_TEXT("core", "Fetch %1 from %2."),
                 {logsOfCluster(fetch.partitions), arg::path(fetch.donor), arg::fileSize(fetch.bytes)});
    if (!fetch.isInContainer) {
        return text;
    }
    return followedBy(text, sentence(CORE_TEXT("core", "Run the first tar in a container with that broker's volumes, "
                                                       "and pass its output on.")));
}

Text act::wordsOf(const ExportFromHost& exported, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "Export the records of %1 that are readable, but unverified. A warning about "
                                      "corrupt data is expected."),
                    {logsOfCluster(exported.partitions)});
}

Text act::wordsOf(const RepairFromResults& repair, const Wording& /*wording*/)
{
    return followedBy(workOfRepairFromResults(repair), sentence(CORE_TEXT("core", "This can be undone.")));
}

Text act::wordsOf(const AskForMissingResults& ask, const Wording& wording)
{
    const Text hold = sentence(
        CORE_TEXT("core",
                  "The results do not show a safe repair. Do not accept any loss until you have a result from %1."),
        {arg::text(ask.hosts)});
    return followedBy(hold, wordsOf(MergeAgain, wording));
}

Text act::wordsOf(const AskForFiles& ask, const Wording& wording)
{
    const Text why = sentence(ask.isLastResort ? CORE_TEXT("core", "Take this step only if you cannot get that result.")
                                               : CORE_TEXT("core", "The results do not show a safe repair."));
    const Text call =
        sentence(wording.isForCustomer()
                     ? CORE_TEXT("core", "Run the collector, and send us its archive.")
                     : CORE_TEXT("core", "Run the collector, and check the archives of all hosts together."));
    return followedBy(followedBy(why, call),
                      sentence(CORE_TEXT("core", "An archive can contain records and credentials.")));
}

Text act::wordsOf(const CheckForAdvice& check, const Wording& wording)
{
    const Text problem = check.findingId.empty() ? sentence(CORE_TEXT("core", "this problem"))
                                                 : sentence("%1", {arg::name(check.findingId)});
    if (wording.action.kind == StepSpec::Hold) {
        return sentence(CORE_TEXT("core", "Do not start a broker yet. Run this check, and follow its advice on %1. "
                                          "Take no repair from it, because it does not see the other hosts."),
                        {arg::text(problem)});
    }
    if (wording.action.startsBroker) {
        return sentence(CORE_TEXT("core", "Run this check, and follow its advice on %1. That includes a start. Take no "
                                          "repair from it, because it does not see the other hosts."),
                        {arg::text(problem)});
    }
    return sentence(CORE_TEXT("core", "Run this check, and follow its advice on %1. Take no repair and no start from "
                                      "it, because it does not see the other hosts."),
                    {arg::text(problem)});
}

Text act::wordsOf(AmongHosts action, const Wording& wording)
{
    switch (action) {
    case ReturnOwnership:
        return sentence(CORE_TEXT("core", "Give the files back to the broker's user."));
    case SaveLeaders:
        return sentence(CORE_TEXT("core", "Save the current leaders of all partitions."));
    case CopyLeadersToHosts:
        return sentence(CORE_TEXT("core", "Copy the saved description of the topics to each host, as topics.txt."));
    case WriteResultForStart:
        return sentence(CORE_TEXT("core", "Write a new result."));
    case MergeResults:
        return sentence(CORE_TEXT("core", "Copy the new results of all hosts to this one, and merge them."));
    case MergeAllResults:
        return sentence(CORE_TEXT("core", "Copy the new results into the folder with all earlier ones, and merge them "
                                          "all. Only the earlier results show every loss."));
    case MergeAgain:
        return sentence(wording.isForCustomer() ? CORE_TEXT("core", "Send us a new result from each host.")
                                                : CORE_TEXT("core", "Collect and merge the results again."));
    case MergeForRemainingSteps:
        return sentence(CORE_TEXT("core", "Merge the results again afterwards to get the remaining steps."));
    case LookForLostPartitions:
        return sentence(CORE_TEXT("core", "Look for a copy of the partitions that no host has. If you find one, put it "
                                          "back and merge new results."));
    case StartWithoutLostPartitions:
        return sentence(
            CORE_TEXT("core", "If you decide to give up the lost partitions, start %1. They will start empty."),
            {wording.names(wording.action.brokers)});
    }
    return {};
}

Text act::wordsOf(const CheckHostAtEnd& check, const Wording& wording)
{
    Text text = sentence(check.deletesCopies ? CORE_TEXT("core", "Delete the fetched copies, and check all files.")
                                             : CORE_TEXT("core", "Check all files."));
    if (check.isFollowedByMerge) {
        return text;
    }
    return followedBy(text,
                      sentence(wording.isForCustomer()
                                   ? CORE_TEXT("core", "Send us the file that this command writes. It has no records.")
                                   : CORE_TEXT("core", "Then merge the results of all hosts.")));
}

Text act::wordsOf(const LookForNewerCopy& look, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "Look for a newer copy of %1, as on the old disk. If you find one, put it back "
                                      "and merge new results. After the start, that is too late."),
                    {logsOfCluster(look.partitions)});
}

Text caveat::wordsOf(const DestroyedEnds& ends, const Wording& /*wording*/)
{
    return sentence(
        ends.partitions.size() == 1
            ? CORE_TEXT("core", "The end of %1 is destroyed from offset %2 on, and no other replica has it.")
            : CORE_TEXT("core", "The ends of %1 are destroyed, and no other replica has them."),
        {logsOfCluster(ends.partitions), arg::offset(ends.from.value)});
}

Text caveat::wordsOf(AboutCluster about, const Wording& wording)
{
    switch (about) {
    case NoAutomaticRestart:
        return sentence(CORE_TEXT("core", "Turn off any automatic restart."));
    case StartIsForAssignments:
        return sentence(CORE_TEXT("core", "This is your decision: one that has lost records too can truncate the rest. "
                                          "Copy their log directories first."));
    case IfRefusedAgain:
        return sentence(CORE_TEXT("core",
                                  "If it changes nothing, go on: the next merge tries again. After two such tries, "
                                  "run the collector with these partitions on each host."));
    case IfMergeObjects:
        return sentence(wording.isForCustomer() ? CORE_TEXT("core", "Otherwise send us the results.")
                                                : CORE_TEXT("core", "Otherwise follow its steps."));
    case IfPreviewObjects:
        return sentence(CORE_TEXT("core", "Otherwise skip to the closing check of all files."));
    }
    return {};
}

Text caveat::wordsOf(const NewDisksStartLast& disks, const Wording& /*wording*/)
{
    return sentence(CORE_TEXT("core", "A node with a new disk (%1) goes last. If it exits, or its partitions get no "
                                      "leader, restart it once."),
                    {arg::text(nodesPhrase(disks.nodes))});
}

} // namespace core
