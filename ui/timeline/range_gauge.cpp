#include "ui/timeline/range_gauge.h"

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/timeline/timeline_canvas.h"

namespace ui {

RangeGauge::RangeGauge(Document& document, TimelineCanvas& canvas)
    : QObject(&canvas)
    , document_(document)
    , canvas_(canvas)
{
    connect(&canvas, &TimelineCanvas::rangeChanged, this, &RangeGauge::follow);
}

QString RangeGauge::figures() const
{
    const std::optional<ValueRange>& selected = canvas_.selected();
    return selected ? timelineWords::range(*selected, figures_, canvas_.data()) : QString();
}

void RangeGauge::follow()
{
    const bool widens = std::exchange(wasDragged_, canvas_.isSelecting());
    const std::optional<ValueRange> wanted = canvas_.isSelecting() ? std::nullopt : canvas_.selected();
    if (std::exchange(range_, wanted) == wanted) {
        return;
    }

    figures_.reset();
    const bool namesAreRight = canvas_.data().starts.empty(); // the segments are found by them
    isReading_ = wanted && document_.partition() != nullptr && namesAreRight;
    if (!isReading_) {
        return;
    }
    Jobs::of(document_).run<core::RangeFigures>(
        this, QStringLiteral("gauge"), {},
        [partition = document_.sharedPartition(), range = *wanted](const core::RunContext& run) {
            return core::measureRange(*partition, {{range.from}, {range.to}}, run);
        },
        [this, widens](const core::Result<core::RangeFigures>& found) {
            if (std::exchange(isReading_, false) && found) {
                figures_ = found.value();
                if (widens) {
                    range_ = {found.value().offsets.from.value, found.value().offsets.to.value};
                    canvas_.select(range_);
                }
            }
            emit measured();
        });
}

} // namespace ui
