#include "ui/transactions/transactions_view.h"

#include <QBoxLayout>

#include "core/report/analyses/sheets.h"
#include "ui/analysis/cluster_work.h"
#include "ui/document/document.h"

namespace ui {

TransactionsView::TransactionsView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
}

SheetView::Work TransactionsView::work(const core::SheetQuery& query)
{
    // Without an open partition, the page lists the open transactions of all partitions in scope.
    return query.partition != nullptr ? Work(std::bind_front(core::transactionsSheet, query))
                                      : clusterWork(context_.document, core::openTransactionsSheet);
}

void TransactionsView::updateControls()
{
    controls_->setVisible(context_.document.partition() != nullptr);
    setQueryLabel(tr("Fetch with read_committed from"));
}

} // namespace ui
