#pragma once

#include <QDir>
#include <QDropEvent>
#include <QMimeData>

namespace ui {

/// The local files and folders of a drag or a drop.
inline QStringList draggedPaths(const QDropEvent& drag)
{
    QStringList paths;
    for (const QUrl& url : drag.mimeData()->urls()) {
        if (url.isLocalFile()) {
            paths.push_back(QDir::cleanPath(url.toLocalFile()));
        }
    }
    return paths;
}

} // namespace ui
