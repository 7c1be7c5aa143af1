#pragma once
// The page Transactions: those of the open partition, or the open ones of all partitions in scope.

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

} // namespace ui
