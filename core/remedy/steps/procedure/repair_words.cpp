#include "core/remedy/steps/procedure/repair_words.h"

#include <algorithm>

#include "core/diagnosis/answer_types/repair_command.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

struct MethodOfVerb {
    RepairVerb verb;
    const char* method;
};

/// Each phrase must be true of every fix in the catalogue that has its verb.
constexpr MethodOfVerb kMethodsOfVerbs[] = {
    {RepairVerb::RebuildIndexes, TR("rebuilding indexes")},
    {RepairVerb::RebuildTxnIndex, TR("rebuilding indexes")},
    {RepairVerb::RebuildSnapshots, TR("rebuilding producer snapshots")},
    {RepairVerb::Truncate, TR("truncating segments")},
    {RepairVerb::Split, TR("splitting segments")},
    {RepairVerb::LeaderEpochs, TR("rewriting leader-epoch-checkpoint")},
    {RepairVerb::Checkpoint, TR("correcting checkpoint files")},
    {RepairVerb::PartitionMetadata, TR("rewriting partition.metadata")},
    {RepairVerb::Clean, TR("removing obsolete files")},
    {RepairVerb::HandOver, TR("making the broker run log recovery")},
    {RepairVerb::DropRepeats, TR("removing repeated batches")},
    {RepairVerb::PatchHeader, TR("correcting batch headers")},
    {RepairVerb::Permissions, TR("restoring ownership and permissions")},
    {RepairVerb::ModifiedTime, TR("correcting the modification times of files")},
    {RepairVerb::Names, TR("renaming or moving files")},
    {RepairVerb::FinishSwap, TR("finishing interrupted segment swaps")},
    {RepairVerb::Restore, TR("restoring batches from the other replicas")},
};

struct WordsOfRepairPart {
    RepairPart::Kind kind;
    const char* alone;  // if the command does nothing else; null: the catalogue's sentence
    const char* method; // completes "Repair orders-0 by", beside other parts; null if there are no words
};

constexpr WordsOfRepairPart kWordsOfRepairParts[] = {
    {RepairPart::Kind::ServeFromTieredStorage, nullptr, TR("letting tiered storage serve the earlier records")},
    {RepairPart::Kind::RestoreFromCopy, TR("Restore the records from the added copy."), nullptr},
    {RepairPart::Kind::RestoreWhatCopyHas, TR("Restore what the added copy has, and accept the loss of the rest."),
     TR("restoring what the added copy has")},
    {RepairPart::Kind::RestoreBit, TR("Restore the flipped bit that causes the CRC mismatch."),
     TR("restoring a flipped bit")},
    {RepairPart::Kind::CorrectFromOwnFiles, TR("Repair the log using the partition's own files."),
     TR("correcting the log from its own files")},
    {RepairPart::Kind::RewriteMarker, TR("Write the lost transaction marker again."),
     TR("writing the lost transaction marker again")},
    {RepairPart::Kind::RemoveRepeats, TR("Remove the batches that repeat earlier offsets."),
     TR("removing the batches that repeat earlier offsets")},
    {RepairPart::Kind::RemoveCorruption, TR("Remove the corrupt data, and keep the batches after it."),
     TR("removing the corrupt data")},
    {RepairPart::Kind::AcceptMissing, TR("Accept the loss of the missing records."),
     TR("accepting the loss of the missing records")},
    {RepairPart::Kind::AcceptUnrestored, TR("Accept the loss of the records that no replica has."),
     TR("accepting the loss of the records that no replica has")},
};

WordsOfRepairPart wordsOfRepairPart(const RepairPart& part)
{
    if (part.kind != RepairPart::Kind::AsInCatalogue) {
        return *std::ranges::find(kWordsOfRepairParts, part.kind, &WordsOfRepairPart::kind);
    }
    const auto* const row = std::ranges::find(kMethodsOfVerbs, part.verb, &MethodOfVerb::verb);
    return {part.kind, nullptr, row != std::end(kMethodsOfVerbs) ? row->method : nullptr};
}

/// Returns "orders-0, orders-1 and the log directory".
Text repairedPlacesPhrase(const std::vector<std::string>& partitions)
{
    std::vector<Text> names;
    names.reserve(partitions.size());
    for (const std::string& partition : partitions) {
        names.push_back(partition.empty() ? sentence(TR("the log directory")) : sentence("%1", {arg::path(partition)}));
    }
    return listPhrase(names);
}

/// Returns "rebuilding indexes and correcting batch headers". The text is empty if that would be too long to take in,
/// or would leave out a part. The plan of the command lists everything.
Text repairMethodsPhrase(const std::vector<RepairPart>& parts)
{
    constexpr std::size_t kMostMethods = 3;
    std::vector<Text> methods;
    for (const RepairPart& part : parts) {
        const char* const words = wordsOfRepairPart(part).method;
        if (words == nullptr) {
            return {};
        }
        if (Text method = sentence(words); std::ranges::count(methods, method) == 0) {
            methods.push_back(std::move(method));
        }
    }
    return methods.size() <= kMostMethods ? listPhrase(methods) : Text();
}

} // namespace

std::string placeholderOfCopy(std::size_t index, std::size_t count)
{
    return count == 1 ? "ADDED_COPY" : "ADDED_COPY_" + std::to_string(index + 1);
}

Text addedCopyPhrase(const std::string& path)
{
    return sentence(TR("the added copy %1"), {arg::path(lastName(path))});
}

Text act::wordsOf(const RunRepair& repair, const Wording& wording)
{
    const RepairPart& first = repair.parts.front();
    const auto isLikeFirst = [&first](const RepairPart& part) {
        return part.kind == first.kind && part.how == first.how;
    };
    const TextArg places = arg::text(repairedPlacesPhrase(repair.partitions));
    if (std::ranges::all_of(repair.parts, isLikeFirst)) {
        const char* const own = wordsOfRepairPart(first).alone;
        const Text words = own != nullptr ? sentence(own) : wording.action.advice;
        return repair.namesPartitions ? sentence(TR("%1: %2"), {places, words}) : words;
    }

    const Text methods = repairMethodsPhrase(repair.parts);
    return methods.empty() ? sentence(TR("Repair %1."), {places}) : sentence(TR("Repair %1 by %2."), {places, methods});
}

Text caveat::wordsOf(const RemovesOutdatedLogs& caveat, const Wording& wording)
{
    constexpr std::size_t kMostPartitions = 20; // the plan lists all
    const Action& action = wording.action;

    // A command on a host may cover only some of these partitions.
    const bool coversAll = action.repair == nullptr || action.repair->partitions.empty();
    std::vector<Text> phrases;
    for (const auto& [partition, offsets] : caveat.byPartition) {
        if (coversAll || action.repair->partitions.contains(partition)) {
            phrases.push_back(sentence(TR("%1 of partition %2"), {offsetsPhrase(offsets), arg::path(partition)}));
        }
    }
    if (phrases.empty()) {
        return action.loses;
    }
    return followedBy(
        sentence(TR("%1. The other replicas have deleted them, but the files do not show that they have expired."),
                 {listPhrase(phrases, kMostPartitions)}),
        action.loses.empty() ? Text() : lossSentence(action.loses));
}

} // namespace core
