#pragma once
// The keys that zoom the timeline of a partition and that of a topic.

#include <Qt>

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

} // namespace ui
