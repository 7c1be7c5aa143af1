#include "ui/window/menus.h"

#include <QMenu>
#include <QMenuBar>
#include <QSet>

#include <algorithm>
#include <array>
#include <string_view>
#include <vector>

#include "ui/document/actions.h"

namespace ui {

namespace {

struct MenuSpec {
    const char* id;
    const char* title;
};

constexpr std::array<MenuSpec, 6> kMenus = {{
    {"file", QT_TRANSLATE_NOOP("ui::Menus", "&File")},
    {"edit", QT_TRANSLATE_NOOP("ui::Menus", "&Edit")},
    {"view", QT_TRANSLATE_NOOP("ui::Menus", "&View")},
    {"go", QT_TRANSLATE_NOOP("ui::Menus", "&Go")},
    {"repair", QT_TRANSLATE_NOOP("ui::Menus", "&Repair")},
    {"help", QT_TRANSLATE_NOOP("ui::Menus", "&Help")},
}};

/// The first part of an action's id names its menu. The checks and what they assume have no menu of their own: they
/// change no file, so they are listed under View.
std::string_view menuOfAction(std::string_view id)
{
    const std::string_view prefix = id.substr(0, id.find('.'));
    return prefix == "analyse" ? "view" : prefix;
}

/// Submenus that keep a menu within a small screen. The ids of their actions have no level of their own.
struct MenuFold {
    const char* title;
    std::vector<std::string_view> prefixes;
};

const std::array<MenuFold, 3> kMenuFolds = {{
    {QT_TRANSLATE_NOOP("ui::Menus", "&Panels"),
     {"view.panel", "view.record", "view.inspector", "view.bookmarks", "view.nextPane", "view.previousPane",
      "view.enlarge", "view.resetLayout"}},
    {QT_TRANSLATE_NOOP("ui::Menus", "Timeline and &Bytes"),
     {"view.timeline", "view.axis", "view.decompressed", "view.fold"}},
    {QT_TRANSLATE_NOOP("ui::Menus", "&Other Repairs"),
     {"repair.other.recover", "repair.other.salvage", "repair.other.truncate"}},
}};

} // namespace

Menus::Menus(ActionRegistry& actions, QMenuBar* bar)
    : QObject(bar)
{
    for (const MenuSpec& spec : kMenus) {
        auto* menu = new QMenu(bar);
        menu->setObjectName(QStringLiteral("menu.%1").arg(QLatin1String(spec.id)));
        menus_.insert(QString::fromLatin1(spec.id), menu);
        QSet<QString> leftOut; // submenus
        for (const ActionSpec& action : allActions()) {
            const QString id = QString::fromLatin1(action.id);
            if (menuOfAction(action.id) != spec.id) {
                continue;
            }
            if (action.submenu && !action.inMenu) {
                leftOut.insert(id);
                continue;
            }
            if (action.submenu) {
                if (action.separator) {
                    menu->addSeparator();
                }
                submenus_.insert(id, menu->addMenu(QString()));
                continue;
            }
            if (!action.inMenu || leftOut.contains(id.section(QLatin1Char('.'), 0, 1))) {
                bar->window()->addAction(actions.action(id));
                continue;
            }
            QMenu* target = submenus_.value(id.section(QLatin1Char('.'), 0, 1), menu);
            for (const MenuFold& fold : kMenuFolds) {
                const auto holds = [&](std::string_view start) {
                    return std::string_view(action.id).starts_with(start);
                };
                if (std::ranges::any_of(fold.prefixes, holds)) {
                    QMenu*& folded = submenus_[QString::fromLatin1(fold.title)];
                    target = folded = folded != nullptr ? folded : menu->addMenu(QString());
                }
            }
            if (action.separator && !target->isEmpty()) {
                target->addSeparator();
            }
            target->addAction(actions.action(id));
        }
        bar->addMenu(menu);
    }
    retranslate();
}

void Menus::retranslate()
{
    for (const MenuSpec& spec : kMenus) {
        menus_.value(QString::fromLatin1(spec.id))->setTitle(tr(spec.title));
    }
    for (const MenuFold& fold : kMenuFolds) {
        submenus_.value(QString::fromLatin1(fold.title))->setTitle(tr(fold.title));
    }
    for (const ActionSpec& action : allActions()) {
        if (QMenu* menu = submenus_.value(QString::fromLatin1(action.id))) {
            menu->setTitle(ActionRegistry::tr(action.text));
        }
    }
}

} // namespace ui
