#pragma once
// The keys and the menu that zoom the timeline of a partition and that of a topic.

#include <QCoreApplication>
#include <QMenu>

namespace ui {

/// Returns false for any other key.
template <class Canvas>
bool zoomByKey(Canvas& canvas, int key)
{
    if (key == Qt::Key_Plus || key == Qt::Key_Equal) {
        canvas.zoomIn();
    } else if (key == Qt::Key_Minus) {
        canvas.zoomOut();
    } else if (key == Qt::Key_0) {
        canvas.fit();
    } else {
        return false;
    }
    return true;
}

/// The keys belong to the canvas and the lists, so the menu only names them. `whole` is the text for no zoom.
template <class Canvas>
void addZoomEntries(QMenu& menu, Canvas& canvas, const QString& whole, bool showsPart)
{
    const auto add = [&](const QString& text, QChar key, void (Canvas::*zoom)(), bool isPossible) {
        menu.addAction(text + u'\t' + key, &canvas, zoom)->setEnabled(isPossible);
    };
    add(whole, u'0', &Canvas::fit, showsPart);
    add(QCoreApplication::translate("ui::TimelineView", "Zoom In"), u'+', &Canvas::zoomIn, canvas.canZoomIn());
    add(QCoreApplication::translate("ui::TimelineView", "Zoom Out"), u'-', &Canvas::zoomOut, canvas.isZoomed());
}

} // namespace ui
