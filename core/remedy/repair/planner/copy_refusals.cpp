// With `repair --replica`, the user names copies of a partition from which a damaged replica gets its missing batches.
// A survey reads and compares all of them. These functions turn its result into a yes, a no, or a refusal, which is an
// error that tells the user why the repair is not made.
//
// `files`, `partition.replicas` and `comparison.needs` have one entry for each replica, in the same order. In `needs`,
// `fills` are the ranges that another replica (`source`) can supply, and `lost` those that none has intact.
// `otherTopic` means another topic ID, and `divergedAt` is where the leader epochs part from the others'.

#include "core/remedy/repair/planner/copy_refusals.h"

#include <algorithm>

#include "core/diagnosis/replica_states/epoch_history.h"
#include "core/remedy/repair/planner/copy_survey.h"

namespace core {

namespace {

/// A copy may have any name. Only within a log dir does a name like "orders-1" say which partition it is.
bool isNamedAsOtherPartition(const PartitionDir& copy, const std::string& partition)
{
    const bool hasPartitionName = copy.name.has_value();
    // `root->known` says that the files directly in the log dir, such as the checkpoints, were given too.
    const bool isInLogDir = hasPartitionName && copy.root->known;
    return isInLogDir && copy.dir != partition;
}

} // namespace

bool isAsCompleteAsCopies(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const auto hasSameHistory = [](const ReplicaNeeds& each) { return !each.otherTopic && !each.divergedAt; };
    if (needs.empty() || !std::ranges::all_of(needs, hasSameHistory)) {
        return false;
    }

    const ReplicaState& own = surveyed.partition.replicas.front();
    return !hasHolesOrLostEnd(own) && own.end >= surveyed.comparison.end;
}

bool isLostInCopies(const SurveyedPartition& surveyed)
{
    if (surveyed.comparison.needs.empty()) {
        return false;
    }

    // Corrupt bytes after the last intact batch have no known offsets, so `lost` need not show them.
    const bool hasLostOffsets = !surveyed.comparison.needs.front().lost.empty();
    const bool hasCorruptTail = surveyed.partition.replicas.front().tail.isCorrupt();
    return hasLostOffsets || hasCorruptTail;
}

std::optional<Error> wrongCopyAmong(const SurveyedPartition& surveyed)
{
    // A superfluous copy does no harm if the others have everything.
    if (!isLostInCopies(surveyed)) {
        return std::nullopt;
    }

    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const ReplicaNeeds& ownNeeds = needs.front();
    for (std::size_t i = 1; i < needs.size(); ++i) {
        const ReplicaFiles& copy = surveyed.files[i];
        if (needs[i].otherTopic) {
            return makeError(Errc::Refused, TR("%1 has a different topic ID"), {arg::path(copy.shown)});
        }

        // All partitions of a topic share its ID, so only the name can show that mistake. But a name is weak evidence.
        // If the copy has some of the missing offsets, the restore tests by its batches that it is the same log, and
        // refuses otherwise.
        const bool givesBatches = std::ranges::count(ownNeeds.fills, i, &ReplicaFill::source) > 0;
        if (isNamedAsOtherPartition(copy.files, surveyed.partition.name) && !givesBatches) {
            return makeError(Errc::Refused, TR("%1 is a different partition"), {arg::path(copy.shown)});
        }
    }
    return std::nullopt;
}

Error nothingToRestore(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const TextArg lastCopyPath = arg::path(surveyed.files.back().shown);
    if (needs.empty()) {
        return makeError(Errc::Refused,
                         TR("%1 could not be compared with this replica; run seglens check on both to see why"),
                         {lastCopyPath});
    }

    // Only the last copy is examined, since there is usually just one.
    if (needs.back().otherTopic) {
        return makeError(Errc::Refused, TR("%1 has a different topic ID"), {lastCopyPath});
    }

    // After an unclean election, two replicas can have different records at the same offsets.
    const ReplicaState& own = surveyed.partition.replicas.front();
    const ReplicaState& lastCopy = surveyed.partition.replicas.back();
    if (const std::optional<Offset> conflict = firstEpochConflict(own, lastCopy)) {
        return makeError(Errc::Refused,
                         TR("%1 has a different leader epoch starting at offset %2, so its records at "
                            "those offsets are not the missing ones"),
                         {lastCopyPath, *conflict});
    }

    const std::vector<OffsetSpan>& lostEverywhere = needs.front().lost;
    if (lostEverywhere.empty() && lastCopy.extraKeys && lastCopy.extraKeys->replicaWithout == 0 &&
        !lastCopy.holdsKeysOthersDeleted()) {
        return makeError(Errc::Refused,
                         TR("starting at offset %2, %1 has keys that this replica lacks. They were either deleted or "
                            "lost; run seglens check on all replicas together to find out. If an earlier repair left "
                            "records missing, run this command as the same user and with the same --backup option"),
                         {lastCopyPath, lastCopy.extraKeys->firstOffset});
    }
    if (lostEverywhere.empty()) {
        // After a repair has replaced the files that showed a loss, only its journal shows it (hidden_losses.h).
        return makeError(Errc::Refused,
                         TR("%1 has no records that this replica is missing. If an earlier repair left "
                            "records missing, only its journal may show that, so run this command as "
                            "the same user and with the same --backup option"),
                         {lastCopyPath});
    }
    const OffsetSpan firstLost = lostEverywhere.front();
    return makeError(Errc::Refused,
                     TR("%1 does not have offsets %2 to %3 intact either. If no other replica has them, "
                        "add --accept-loss"),
                     {lastCopyPath, firstLost.from, arg::offset(firstLost.to.value - 1)});
}

} // namespace core
