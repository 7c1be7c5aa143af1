#include "ui/groups/groups_view.h"

#include <QSplitter>

#include "ui/analysis/cluster_work.h"

namespace ui {

SheetView::Work GroupsView::work(const core::SheetQuery&)
{
    return clusterWork(context_.document, core::groupsSheet);
}

void GroupsView::updateControls()
{
    static_cast<QSplitter*>(mainColumn_->parentWidget())->setOrientation(Qt::Vertical); // both tables are wide
}

} // namespace ui
