#include "core/broker/startup/rebuild.h"

#include "core/broker/startup/recovery_summary.h"
#include "core/broker/startup/segment_rebuild.h"
#include "core/io/pages_behind.h"

namespace core {

namespace {

constexpr std::uint64_t kReportEvery = std::uint64_t{4} << 20;

Status takeAllBatches(SegmentRebuild& rebuild, const FileContent& log, const RunContext& context, const auto& onBatch)
{
    std::uint64_t reported = 0;
    std::uint64_t told = 0;
    PagesBehind pages(log);
    while (rebuild.step()) {
        onBatch(rebuild.header());
        if (const std::uint64_t pos = rebuild.pos(); pos - reported >= kReportEvery) {
            if (context.stopRequested()) {
                return Error{Errc::Cancelled, "stopped", pos};
            }
            context.report(pos, log.size());
            context.reportWalk(pos, told);
            pages.reached(pos);
            reported = pos;
        }
    }
    context.report(log.size(), log.size());
    return Done{};
}

} // namespace

Result<RebuiltIndexes> rebuildIndexes(const FileContent& log, Offset base, const Settings& settings,
                                      const RunContext& context)
{
    SegmentRebuild rebuild(log, base, settings);
    RETURN_IF_ERROR(takeAllBatches(rebuild, log, context, [](const BatchHeader&) {}));
    return rebuild.finish(rebuild.stop());
}

Result<RebuiltIndexes> rebuildIndexesOnce(const FileContent& log, const PartitionDir& partition, const Segment& segment,
                                          const Settings& settings, const RunContext& context)
{
    RecoverySummary summary(log, partition, segment, settings, context);
    if (!summary.isWanted()) {
        return rebuildIndexes(log, segment.base, settings, context);
    }
    if (std::optional<RecoveredBatches> known = summary.find()) {
        return std::move(known->indexes);
    }

    SegmentRebuild rebuild(log, segment.base, settings);
    RecoveredBatches found;
    const auto summarize = [&, producerStates = rulesOf(settings.release).producerStates](const BatchHeader& header) {
        summary.outline(header);
        if (!header.isLegacy() && producerStates) {
            found.note(header);
        }
    };
    RETURN_IF_ERROR(takeAllBatches(rebuild, log, context, summarize));
    found.finish(rebuild, log);
    summary.keep(found, RecoverySummary::Need::Likely);
    return std::move(found.indexes);
}

} // namespace core
