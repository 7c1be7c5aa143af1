#pragma once
// The table of segments below the Size page, with the other tables of retention and compaction as tabs.

#include "core/report/size/size_outlook.h"
#include "ui/analysis/sheet_view.h"

namespace ui {

class SegmentTables : public SheetView {
    Q_OBJECT
public:
    SegmentTables(const ViewContext& context, QWidget* parent);

    /// `outlook` may be null.
    void setOutlook(std::shared_ptr<const core::SizeOutlook> outlook, bool isTrial);

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;

    std::shared_ptr<const core::SizeOutlook> outlook_;
    bool isTrial_ = false;
};

} // namespace ui
