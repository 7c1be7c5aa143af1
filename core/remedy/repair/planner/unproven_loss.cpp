#include "core/remedy/repair/planner/unproven_loss.h"

#include <algorithm>

#include "core/change/preflight.h"
#include "core/diagnosis/replica_states/find_fills.h"
#include "core/diagnosis/replicas/uncompared_sources.h"
#include "core/storage/damage/rotated_segments.h"
#include "core/storage/segment/cleanup_policy.h"

namespace core {

namespace {

std::optional<Error> refusalOfLosing(const OffsetSet& lost, const Case& files, const CaseDir& replica,
                                     const SurveyedPartition* surveyed)
{
    UncomparedSources sources = uncomparedSourcesOf(files, replica.key(), lost, surveyed);
    // The copies of --replica may be just what those brokers have sent since.
    if (files.logDirs()[replica.logDir].copies != nullptr) {
        sources.brokersWithUnsentSegments.clear();
    }
    const Text why = sources.whyLossIsUnproven(replica.name);
    return why.empty() ? std::nullopt : std::optional(refusalOf(why));
}

/// An account does not know of the copies of --replica. In a survey with them, the replica to restore comes first.
OffsetSet offsetsThatCopiesSupply(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    return needs.empty() ? OffsetSet() : filledOffsets(needs.front());
}

} // namespace

std::optional<Error> refusalOfUnprovenLoss(const Case& files, const CaseDir& replica, const AccountIndex& accounts,
                                           const SurveyIndex& surveys)
{
    const auto found = accounts.find(replica.key());
    const Account* const account = found != accounts.end() ? &found->second : nullptr;
    const SurveyedPartition* const surveyed = surveys.find(replica.key());
    OffsetSet lacking = offsetsWithoutSource(replica.logDir, account, surveyed);

    if (surveyed != nullptr && files.logDirs()[replica.logDir].copies != nullptr) {
        // Without --accept-loss, a restore gives up nothing: what its copies lack stays missing.
        if (surveyed->partition.copiesMayBePartial && !surveyed->partition.noOtherCopies) {
            return std::nullopt;
        }
        lacking = lacking - offsetsThatCopiesSupply(*surveyed);
    }
    return refusalOfLosing(lacking, files, replica, surveyed);
}

std::optional<Error> refusalOfUnprovenLoss(const Case& after, const CaseDir& replica, const OffsetSet& lost)
{
    return refusalOfLosing(lost, after, replica, /*surveyed=*/nullptr);
}

std::optional<Error> refusalOfCuttingRotatedLog(const Case& files, const CaseDir& replica)
{
    const std::shared_ptr<const Directory>& logDir = files.logDirs()[replica.logDir].directory;
    const Result<PartitionDir> log = glancePartition(logDir, replica.name);
    if (!log) {
        return std::nullopt;
    }

    const Settings settings = files.brokerOf(replica.logDir).settingsOf(log.value());
    const std::vector<RotatedSegment> rotated =
        rotatedCopiesOf(log.value(), cleanupPolicyOf(log.value(), settings).everCompacted).restorable;
    if (rotated.empty()) {
        return std::nullopt;
    }
    return refusalOf(sentence(TR("%1 has records that log rotation took out of %2. Restore them first, "
                                 "with seglens repair --lossless."),
                              {arg::path(rotated.front().copies.front()), arg::path(replica.name)}));
}

} // namespace core
