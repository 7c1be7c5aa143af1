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
    const WidgetPicture picture = workspace.isTimelineShown() // it has the name
                                      ? WidgetPicture({}, {workspace.timeline(), page})
                                      : WidgetPicture(workspace.document().title(), {page});
    QApplication::clipboard()->setImage(picture.image());
}

} // namespace ui
