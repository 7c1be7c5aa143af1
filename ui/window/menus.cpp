#include "ui/window/menus.h"

#include <QMenu>
#include <QMenuBar>
#include <QSet>

#include <array>
#include <string_view>

#include "ui/document/actions.h"

namespace ui {

namespace {

constexpr const char* kMenuLine = "-";

struct MenuSpec {
    const char* id;
    const char* title;
    std::vector<const char*> entries; // the id of an action or a submenu, or kMenuLine
};

/// Submenus whose actions have no common id. The table of actions has the others.
const std::array<MenuSpec, 3> kMenuFolds = {{
    {"panels",
     QT_TRANSLATE_NOOP("ui::Menus", "Pan&els"),
     {"view.panelFiles", "view.panelFields", "view.panelBytes", "view.inspector", "view.pins", "view.panelJobs",
      kMenuLine, "view.enlargePane", "view.resetLayout"}},
    {"go",
     QT_TRANSLATE_NOOP("ui::Menus", "Go &To"),
     {"go.forward", "go.up", kMenuLine, "go.nextProblem", "go.previousProblem", "go.nextPartition",
      "go.previousPartition", "go.marker"}},
    {"otherRepairs",
     QT_TRANSLATE_NOOP("ui::Menus", "&Other Repairs"),
     {"repair.rebuild", "repair.other.recover", "repair.other.salvage", "repair.other.truncate",
      "repair.other.downgrade"}},
}};

const std::array<MenuSpec, 4> kMenus = {{
    {"file",
     QT_TRANSLATE_NOOP("ui::Menus", "&File"),
     {"file.openFolder", "file.openFile", "file.openPaste", "file.recent", kMenuLine, "file.addFiles", "file.addFolder",
      "file.addBackup", "file.loadSchemas", "file.reload", kMenuLine, "file.saveCase", "file.report", "file.export",
      "file.scrub", kMenuLine, "file.newWindow", "file.close", "file.quit"}},
    {"edit",
     QT_TRANSLATE_NOOP("ui::Menus", "&Edit"),
     {"repair.undo", "repair.history", kMenuLine, "edit.copy", "edit.selectAll", "edit.pin", kMenuLine, "edit.filter",
      "go.to", "go.palette", kMenuLine, "analyse.topicSettings", "edit.settings"}},
    {"view",
     QT_TRANSLATE_NOOP("ui::Menus", "&View"),
     {"view.overview", "view.health", "view.log", "view.indexes", "view.size", "view.startup", kMenuLine,
      "view.replicas", "view.groups", "view.transactions", "view.move", kMenuLine, "go", "panels", "analyse.release",
      "analyse.startKind", "view.timeZone", "view.normal", "view.fullScreen"}},
    {"help",
     QT_TRANSLATE_NOOP("ui::Menus", "&Help"),
     {"help.manual", "help.explainLog", "help.lessons", "help.labCopy", "help.shortcuts", "help.about"}},
}};

/// What More has on every page, below the page's own actions.
constexpr auto kMoreEntries = std::to_array<const char*>(
    {kMenuLine, "edit.copyPicture", "edit.pin", kMenuLine, "repair.plan", "otherRepairs", "repair.undo", kMenuLine,
     "file.addFiles", "file.addFolder", "file.addBackup", "analyse.topicSettings", "analyse.askAgain"});

void collectMenuActions(const QWidget& menu, QSet<const QAction*>& all)
{
    for (const QAction* const action : menu.actions()) {
        all.insert(action);
        if (const QMenu* const inner = action->menu()) {
            collectMenuActions(*inner, all);
        }
    }
}

} // namespace

Menus::Menus(ActionRegistry& actions, QMenuBar* bar)
    : QObject(bar)
    , actions_(actions)
{
    for (const ActionSpec& spec : allActions()) {
        if (spec.submenu) {
            submenus_.insert(QString::fromLatin1(spec.id), new QMenu(bar));
        }
    }
    for (const QString& id : actions.ids()) {
        if (QMenu* const menu = submenu(id.section(u'.', 0, 1))) {
            menu->addAction(actions.action(id));
        }
    }

    const auto newMenu = [&](const MenuSpec& spec) {
        auto* const menu = new QMenu(bar);
        menu->setObjectName(QStringLiteral("menu.%1").arg(QLatin1String(spec.id)));
        addEntries(*menu, spec.entries);
        titles_.emplace_back(menu, spec.title);
        return menu;
    };
    for (const MenuSpec& spec : kMenuFolds) {
        submenus_.insert(QString::fromLatin1(spec.id), newMenu(spec));
    }
    for (const MenuSpec& spec : kMenus) {
        bar->addMenu(newMenu(spec));
    }

    // Qt heeds a shortcut only while its action belongs to something visible.
    QSet<const QAction*> listed;
    collectMenuActions(*bar, listed);
    for (const QString& id : actions.ids()) {
        if (!listed.contains(actions.action(id))) {
            bar->window()->addAction(actions.action(id));
        }
    }
    retranslate();
}

void Menus::addToMore(QMenu& more) const
{
    addEntries(more, kMoreEntries);

    // More is for the page in front, so it does not list what can't be done there.
    for (QAction* const action : more.actions()) {
        if (!action->isEnabled() && action->parent() == &actions_) {
            more.removeAction(action);
        }
    }
}

void Menus::addEntries(QMenu& menu, std::span<const char* const> entries) const
{
    for (const char* const entry : entries) {
        const QString id = QString::fromLatin1(entry);
        if (std::string_view(entry) == kMenuLine) {
            menu.addSeparator();
        } else if (QMenu* const inner = submenu(id)) {
            menu.addMenu(inner);
        } else {
            Q_ASSERT_X(actions_.action(id) != nullptr, "a menu names an unknown action", entry);
            menu.addAction(actions_.action(id));
        }
    }
}

void Menus::retranslate()
{
    for (const auto& [menu, title] : titles_) {
        menu->setTitle(tr(title));
    }
    for (const ActionSpec& action : allActions()) {
        if (QMenu* const menu = submenu(QString::fromLatin1(action.id))) {
            menu->setTitle(ActionRegistry::tr(action.text));
        }
    }
}

} // namespace ui
