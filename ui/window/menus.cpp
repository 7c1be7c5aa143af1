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
const std::array<MenuSpec, 2> kMenuFolds = {{
    {"panels",
     QT_TRANSLATE_NOOP("ui::Menus", "&Panels"),
     {"view.panelFiles", "view.panelFields", "view.panelBytes", "view.inspector", "view.pins", "view.panelJobs",
      kMenuLine, "view.resetLayout"}},
    {"otherRepairs",
     QT_TRANSLATE_NOOP("ui::Menus", "&Other Repairs"),
     {"repair.rebuild", "repair.other.recover", "repair.other.salvage", "repair.other.truncate",
      "repair.other.downgrade"}},
}};

const std::array<MenuSpec, 6> kMenus = {{
    {"file",
     QT_TRANSLATE_NOOP("ui::Menus", "&File"),
     {"file.openFolder", "file.openFile", "file.openPaste", "file.recent", kMenuLine, "file.addFiles", "file.addFolder",
      "file.loadSchemas", "file.reload", kMenuLine, "file.report", "file.export", "file.scrub", kMenuLine,
      "file.newWindow", "file.close", "file.quit"}},
    {"edit",
     QT_TRANSLATE_NOOP("ui::Menus", "&Edit"),
     {"edit.copy", "edit.copyPicture", "edit.selectAll", kMenuLine, "edit.filter", "edit.pin", kMenuLine,
      "analyse.topicSettings", "edit.settings"}},
    {"view",
     QT_TRANSLATE_NOOP("ui::Menus", "&View"),
     {"view.groups", "view.move", "view.compare", kMenuLine, "panels", "view.normal", "view.enlargePane",
      "view.fullScreen"}},
    {"go",
     QT_TRANSLATE_NOOP("ui::Menus", "&Go"),
     {"go.to", "go.palette", kMenuLine, "go.nextProblem", "go.previousProblem", "go.nextPartition",
      "go.previousPartition", "go.marker"}},
    {"repair",
     QT_TRANSLATE_NOOP("ui::Menus", "&Repair"),
     {"repair.plan", "otherRepairs", kMenuLine, "repair.undo", "repair.history"}},
    {"help",
     QT_TRANSLATE_NOOP("ui::Menus", "&Help"),
     {"help.manual", "help.explainLog", "help.lessons", "help.labCopy", "help.shortcuts", "help.about"}},
}};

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
        addEntries(*menu, spec.entries, actions);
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

void Menus::addEntries(QMenu& menu, std::span<const char* const> entries, const ActionRegistry& actions) const
{
    for (const char* const entry : entries) {
        const QString id = QString::fromLatin1(entry);
        if (std::string_view(entry) == kMenuLine) {
            menu.addSeparator();
        } else if (QMenu* const inner = submenu(id)) {
            menu.addMenu(inner);
        } else {
            Q_ASSERT_X(actions.action(id) != nullptr, "a menu names an unknown action", entry);
            menu.addAction(actions.action(id));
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
