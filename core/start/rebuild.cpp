#include "core/start/rebuild.h"

#include "core/io/pages_behind.h"
#include "core/start/segment_rebuild.h"

namespace core {

namespace {

constexpr std::uint64_t kReportEvery = std::uint64_t{4} << 20;

} // namespace

Result<RebuiltIndexes> rebuildIndexes(const FileContent& log, Offset base, const Settings& settings,
                                      const RunContext& context)
{
    SegmentRebuild rebuild(log, base, settings);
    std::uint64_t reported = 0;
    PagesBehind pages(log);
    while (rebuild.step()) {
        if (const std::uint64_t pos = rebuild.pos(); pos - reported >= kReportEvery) {
            if (context.stopRequested()) {
                return Error{Errc::Cancelled, "stopped", pos};
            }
            context.report(pos, log.size());
            pages.reached(pos);
            reported = pos;
        }
    }
    context.report(log.size(), log.size());
    return rebuild.finish(rebuild.stop());
}

} // namespace core
