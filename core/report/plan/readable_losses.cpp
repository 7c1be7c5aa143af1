#include "core/report/plan/readable_losses.h"

#include <algorithm>

#include "core/repair/planner/readable_records.h"

namespace core {

namespace {

/// Each costs a walk through its segments, and a plan lists no more ranges than this either.
constexpr std::size_t kMostReplicasSearched = 20;

OffsetSet discardedOffsetsOf(const PlanSummary& summary, const PlanSummary::Replica& replica)
{
    OffsetSet offsets;
    for (const DamagedRecords& range : summary.lost) {
        if (range.partition == replica.partition() && range.state == OffsetState::Corrupt) {
            offsets = offsets | OffsetSet({range.offsets});
        }
    }
    return offsets;
}

/// Spares a second search if the list has examined all these offsets, on this replica alone.
std::optional<ReadableRecords> readableRecordsInList(const OffsetSet& discarded, const AffectedPartition* listed)
{
    const auto isOfOneReplica = [](const AffectedEntry& entry) { return entry.replicas.size() <= 1; };
    if (listed == nullptr || !std::ranges::all_of(listed->entries, isOfOneReplica)) {
        return std::nullopt;
    }
    const OffsetSet readable = commonOffsets(discarded, listed->offsetsIn(RecordState::Unverified));
    if (readable.empty() || !(discarded - readable - listed->offsetsIn(RecordState::Gone)).empty()) {
        return std::nullopt;
    }

    ReadableRecords records;
    records.offsets = {readable.first(), readable.spans().back().to};
    records.records = readable.size();
    return records;
}

} // namespace

void addReadableLosses(PlanSummary& summary, const Case& subject, const RunContext& context)
{
    std::size_t searched = 0;
    for (const PlanSummary::Replica& replica : summary.replicas) {
        const OffsetSet discarded = discardedOffsetsOf(summary, replica);
        if (discarded.empty() || ++searched > kMostReplicasSearched) {
            continue;
        }

        const std::shared_ptr<const Directory>& logDir = subject.logDirs().at(replica.before.logDir).directory;
        const auto listed = readableRecordsInList(discarded, summary.affected.find(replica.partition()));
        const ReadableRecords readable =
            listed ? *listed : readableRecordsAmong(discarded, logDir, replica.partition(), context.withoutProgress());
        if (readable.records > 0) {
            PlanSummary::ReadableLoss& loss = summary.readableLosses.emplace_back();
            loss.path = replica.path;
            loss.offsets = readable.offsets;
            loss.records = readable.records;
        }
    }
}

} // namespace core
