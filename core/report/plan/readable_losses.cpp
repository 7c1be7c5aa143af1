#include "core/report/plan/readable_losses.h"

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
        const ReadableRecords readable =
            readableRecordsAmong(discarded, logDir, replica.partition(), context.withoutProgress());
        if (readable.records > 0) {
            PlanSummary::ReadableLoss& loss = summary.readableLosses.emplace_back();
            loss.path = replica.path;
            loss.offsets = readable.offsets;
            loss.records = readable.records;
        }
    }
}

} // namespace core
