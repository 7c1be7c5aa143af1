#include "ui/jobs/gui_thread.h"

#include <QCoreApplication>

namespace ui {

void postToGuiThread(const std::function<void()>& work)
{
    // QMetaObject::invokeMethod() does the same, but the static analyzer reports a leak inside Qt's header for it.
    const QObject sender;
    QObject::connect(&sender, &QObject::destroyed, QCoreApplication::instance(), work, Qt::QueuedConnection);
}

} // namespace ui
