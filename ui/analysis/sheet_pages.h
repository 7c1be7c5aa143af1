#pragma once
// The pages Groups and Transactions.

#include "ui/analysis/sheet_view.h"

namespace ui {

class TransactionsView : public SheetView {
    Q_OBJECT
public:
    TransactionsView(const ViewContext& context, QWidget* parent);

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
};

class GroupsView : public SheetView {
    Q_OBJECT
public:
    using SheetView::SheetView;

private:
    Work work(const core::SheetQuery& query) override;
    void updateControls() override;
};

} // namespace ui
