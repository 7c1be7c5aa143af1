#include "ui/timeline/range_drawing.h"

#include "core/report/pins/pinned_range.h"
#include "ui/timeline/fetch_signs.h"
#include "ui/timeline/painted_log.h"

namespace ui {

namespace {

void addOpenLog(core::PinnedRange& range, Document& document)
{
    // The harms are those that the timeline paints.
    const ShownAccount& shown = ShownAccount::of(document);
    core::TimelineRow row = paintedLog(document);
    TimelineData data = timelineData(*document.partition(), document.glance().segments, document.glance().logEnd);
    addHarms(data, row, shown.account());
    row.ranges = data.harms;
    for (const AbsentRange& absent : shown.absent()) {
        if (absent.fate.isLoss()) {
            row.ranges.push_back({core::Harm::Missing, absent.from, absent.to});
        } else {
            range.notes.push_back({{{absent.from}, {absent.to}}, countPhrase(*shown.account(), absent)});
        }
    }
    row.ranges = core::joinedRanges(std::move(row.ranges));
    range.rows.push_back(std::move(row));

    for (const AffectedRange& each : ShownAffected::of(document).missable()) {
        const core::Text words =
            each.effect.empty() ? each.state
                                : core::sentence(CORE_TEXT("core", "%1 can be skipped"), {core::arg::text(each.count)});
        range.notes.push_back(
            {each.offsets, words, each.look == Look::Loss ? core::Severity::Loss : core::Severity::Wrong});
    }
    for (const FetchFault& fault : fetchFaultsOf(document.findings())) {
        range.effects.insert(range.effects.end(), fault.effects->ranges.begin(), fault.effects->ranges.end());
    }
}

} // namespace

PinWork drawingOfRange(Document& document, core::OffsetSpan offsets, std::vector<core::TimelineRow> replicas)
{
    core::PinnedRange range{.offsets = offsets, .rows = std::move(replicas)};
    if (range.rows.empty()) {
        addOpenLog(range, document);
    }
    return [range](const core::RunContext&) { return core::drawRange(range); };
}

} // namespace ui
