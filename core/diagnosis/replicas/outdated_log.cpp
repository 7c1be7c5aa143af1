#include "core/diagnosis/replicas/outdated_log.h"

namespace core {

namespace {

/// Kafka's default retention proves nothing, because the real one may be longer.
bool haveAllRecordsExpired(const ReplicaState& replica)
{
    const std::optional<RetentionFacts>& retention = replica.retention;
    return retention && retention->knowsTimeLimit && retention->retentionMs >= 0 && !retention->firstKept;
}

} // namespace

OffsetSpan offsetsOfOutdatedLog(const SurveyedPartition& surveyed, std::size_t replica)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    if (replica >= needs.size() || !needs[replica].outdated || surveyed.files[replica].runs.empty()) {
        return {};
    }
    const ReplicaState& own = surveyed.partition.replicas[replica];
    const bool isTiered = own.facts.tiered == Tri::Yes; // the others have then uploaded the records, not deleted them
    return isTiered || haveAllRecordsExpired(own) ? OffsetSpan() : OffsetSpan{own.start, own.end};
}

Text announcementOfOutdatedLog(const SurveyedPartition& surveyed, std::size_t replica)
{
    const OffsetSpan offsets = offsetsOfOutdatedLog(surveyed, replica);
    if (offsets.empty()) {
        return {};
    }
    return sentence(TR("The repair removes offsets %2 to %3 from %1, because the other replicas have deleted them. "
                       "The files do not show that these records have expired, so export them first if you need "
                       "them."),
                    {arg::path(surveyed.files[replica].shown), offsets.from, arg::offset(offsets.to.value - 1)});
}

} // namespace core
