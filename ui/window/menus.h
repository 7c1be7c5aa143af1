#pragma once
// The menu bar. It has each job once, and hardly any that a page shows as a button. Every command keeps its key and its line
// in the Go field, whether a menu lists it or not.

#include <QHash>
#include <QObject>

#include <span>
#include <utility>
#include <vector>

class QMenu;
class QMenuBar;

namespace ui {

class ActionRegistry;

class Menus : public QObject {
    Q_OBJECT
public:
    Menus(ActionRegistry& actions, QMenuBar* bar);

    /// A submenu of the table of actions ("file.recent"), also one that only a button opens. Null if there is none.
    QMenu* submenu(const QString& id) const { return submenus_.value(id); }
    /// Adds what More has on every page.
    void addToMore(QMenu& more) const;
    void retranslate();

private:
    void addEntries(QMenu& menu, std::span<const char* const> entries) const;

    const ActionRegistry& actions_;
    std::vector<std::pair<QMenu*, const char*>> titles_; // of the menus that the table of actions does not name
    QHash<QString, QMenu*> submenus_;
};

} // namespace ui
