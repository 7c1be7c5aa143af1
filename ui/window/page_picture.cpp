#include "ui/window/page_picture.h"

#include <QApplication>
#include <QClipboard>
#include <QTabBar>

#include "ui/pins/pinning.h"
#include "ui/widgets/widget_picture.h"
#include "ui/window/pane_area.h"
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

void pinPagePicture(Workspace& workspace)
{
    PinnedView view{.title = workspace.tabs()->tabText(workspace.tabs()->currentIndex()).remove(u'&').trimmed()};
    auto* const filter = workspace.findChild<QWidget*>(QStringLiteral("log.filterBar"));
    for (QWidget* const part : std::initializer_list<QWidget*>{workspace.timeline(), filter, &workspace.paneArea()}) {
        if (part != nullptr && part->isVisible()) {
            view.parts.push_back(part);
        }
    }
    if (view.parts.empty()) {
        return;
    }

    if (workspace.page() == u"log") {
        const QString page = workspace.showsBytesMode() ? QStringLiteral("bytes") : workspace.page();
        pinSelection(workspace.context(), page, view);
    } else {
        pinView(workspace.context(), {.page = workspace.page()}, view);
    }
}

} // namespace ui
