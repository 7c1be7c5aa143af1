#include "ui/window/page_picture.h"

#include <QApplication>
#include <QClipboard>

#include "ui/look/widget_picture.h"
#include "ui/window/workspace.h"

namespace ui {

void copyPagePicture(Workspace& workspace)
{
    View* const page = workspace.view(workspace.page());
    if (page == nullptr) {
        return;
    }
    const QString title = workspace.document().title();
    const WidgetPicture picture =
        workspace.isTimelineShown() ? WidgetPicture(title, {workspace.timeline(), page}) : WidgetPicture(title, {page});
    QApplication::clipboard()->setImage(picture.image());
}

} // namespace ui
