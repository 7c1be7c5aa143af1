#pragma once
// The page Groups: the consumer groups of the partitions in scope.

#include "ui/analysis/sheet_view.h"

namespace ui {

class GroupsView : public SheetView {
    Q_OBJECT
public:
    using SheetView::SheetView;

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
};

} // namespace ui
