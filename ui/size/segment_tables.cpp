#include "ui/size/segment_tables.h"

#include <QBoxLayout>

#include "core/report/size/segments_sheet.h"

namespace ui {

SegmentTables::SegmentTables(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
}

void SegmentTables::setOutlook(std::shared_ptr<const core::SizeOutlook> outlook, bool isTrial)
{
    if (outlook != outlook_) {
        outlook_ = std::move(outlook);
        isTrial_ = isTrial;
        invalidate();
    }
}

SheetView::Work SegmentTables::work(const core::SheetQuery& query)
{
    return [outlook = outlook_, isTrial = isTrial_,
            offset = query.offset](const core::RunContext& context) -> core::Result<core::Sheet> {
        return outlook != nullptr ? core::segmentsSheet(*outlook, offset, isTrial, context) : core::Sheet{};
    };
}

void SegmentTables::updateControls()
{
    setQueryLabel(tr("Why is this offset retained or deleted?"));
}

} // namespace ui
