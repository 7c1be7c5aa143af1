#pragma once

#include <QApplication>
#include <QMenu>
#include <QTest>

namespace test {

/// Chooses the first entry of the open menu that matches. By key: since Qt 6.8, a menu ignores a click that comes
/// without a move of the pointer.
inline void chooseInOpenMenu(const QString& entry, Qt::MatchFlag match = Qt::MatchStartsWith)
{
    auto* const menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
    QVERIFY(menu != nullptr);
    for (QAction* const action : menu->actions()) {
        if (match == Qt::MatchExactly ? action->text() == entry : action->text().remove(u'&').startsWith(entry)) {
            menu->setActiveAction(action);
            QTest::keyClick(menu, Qt::Key_Return);
            return;
        }
    }
    QFAIL(qPrintable(entry));
}

} // namespace test
