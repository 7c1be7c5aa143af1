#pragma once
// The menu More, as a user reaches it.

#include <QMenu>
#include <QTest>

#include "ui/window/main_window.h"
#include "ui/window/verdict_bar.h"

namespace test {

/// The entry that begins so, or null if More does not offer it now. It lasts until More is asked again.
inline QAction* entryOfMore(const ui::MainWindow& window, const QString& text)
{
    QCoreApplication::processEvents(); // actions are enabled once the event loop is back
    QMenu* const more = window.verdictBar()->moreMenu();
    emit more->aboutToShow();
    for (QAction* const action : more->actions()) {
        if (action->isEnabled() && action->text().remove(u'&').startsWith(text)) {
            return action;
        }
    }
    return nullptr;
}

inline void chooseInMore(const ui::MainWindow& window, const QString& text)
{
    QAction* const entry = entryOfMore(window, text);
    QVERIFY2(entry != nullptr, qPrintable(text));
    entry->trigger();
}

} // namespace test
