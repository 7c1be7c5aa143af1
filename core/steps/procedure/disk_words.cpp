#include "core/steps/procedure/disk_words.h"

#include "core/health/replicas/replica_phrases.h"

namespace core {

Text act::wordsOf(const OnNewDisk& action, const Wording& /*wording*/)
{
    const TextArg brokers = arg::text(action.nodes.empty() ? Text() : nodesPhrase(action.nodes));
    switch (action.task) {
    case OnNewDisk::Hold:
        return sentence(CORE_TEXT("core", "Do not start %1 yet, and turn off its automatic restart. If it is elected "
                                          "while it is empty, it erases the other replicas."),
                        {brokers});
    case OnNewDisk::ConfirmMount:
        return sentence(CORE_TEXT("core", "Confirm that the right volume is mounted at %1. If the old data is still "
                                          "somewhere, do not go on: it needs a check first."),
                        {arg::path(action.logDir)});
    case OnNewDisk::GiveToUser:
        return sentence(CORE_TEXT("core", "Give the new disk to the user that runs the other brokers."));
    case OnNewDisk::ConfirmLeaders:
        return sentence(CORE_TEXT("core",
                                  "Go on only if this shows another broker leading every replicated partition of "
                                  "%1. Otherwise skip the format and the start, and add its output to the results."),
                        {brokers});
    case OnNewDisk::ConfirmQuorum:
        return sentence(
            CORE_TEXT("core", "Likewise, go on only if this shows another node as the LeaderId of the quorum."));
    case OnNewDisk::Format:
        return sentence(CORE_TEXT("core", "Format the new disk for this cluster."));
    case OnNewDisk::Restore:
        return sentence(CORE_TEXT("core", "Restore the replicas from those copies, which you can delete afterwards."));
    case OnNewDisk::AskUnseenPeers:
        return sentence(CORE_TEXT("core", "Add such a result from %1, which may have further records."), {brokers});
    case OnNewDisk::StartForAssignments:
        return sentence(CORE_TEXT("core", "Start %1 to learn the replica assignment."), {brokers});
    }
    return {};
}

Text act::wordsOf(const CopyFromBackup& copy, const Wording& /*wording*/)
{
    const Text names = copy.partitions.empty()
                           ? sentence(CORE_TEXT("core", "the partitions whose only replica was on this disk"))
                           : partitionDirsPhrase(copy.partitions);
    return sentence(
        CORE_TEXT(
            "core",
            "None of these hosts has %1. If you have the old disk or a backup, copy those directories into %2 now."),
        {arg::text(names), arg::path(copy.logDir)});
}

Text caveat::wordsOf(AfterNewDisk caveat, const Wording& wording)
{
    switch (caveat) {
    case AfterNewDisk::OwnFilesMustLoad:
        return sentence(CORE_TEXT("core", "Go on only if it allows the start or says \"own files will load\"."));
    case AfterNewDisk::FetchesReplicas:
        return sentence(CORE_TEXT("core", "Keep the other brokers running until this command lists no partitions."));
    case AfterNewDisk::ResultIsNeeded:
        return sentence(wording.isForCustomer()
                            ? CORE_TEXT("core", "Send us the file that this command writes. It has no records.")
                            : CORE_TEXT("core", "Then merge the results of all hosts."));
    }
    return {};
}

} // namespace core
