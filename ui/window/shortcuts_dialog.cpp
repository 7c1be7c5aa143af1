#include "ui/window/shortcuts_dialog.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeWidget>

#include "ui/document/actions.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"

namespace ui {

void showShortcuts(const ActionRegistry& actions, QWidget* parent)
{
    QDialog dialog(parent);
    dialog.setWindowTitle(ActionRegistry::tr("Keyboard shortcuts"));
    dialog.resize(QSize(scaled(560), scaled(620)).boundedTo(parent->size() * 0.9));
    auto* search = new QLineEdit(&dialog);
    search->setPlaceholderText(ActionRegistry::tr("Search"));
    search->setAccessibleName(ActionRegistry::tr("Search"));
    search->setClearButtonEnabled(true);

    auto* const list = new QTreeWidget(&dialog);
    list->setColumnCount(2);
    list->setHeaderLabels({ActionRegistry::tr("Command"), ActionRegistry::tr("Keys")});
    list->setRootIsDecorated(false);
    list->setAlternatingRowColors(true);
    list->setUniformRowHeights(true);
    list->setAccessibleName(ActionRegistry::tr("Keyboard shortcuts"));
    list->header()->setSectionResizeMode(0, QHeaderView::Stretch);
    list->header()->setStretchLastSection(false);
    list->header()->setSectionResizeMode(1, QHeaderView::ResizeToContents);
    for (const QString& id : actions.ids()) {
        const QAction* action = actions.action(id);
        QStringList keys;
        const QList<QKeySequence> shortcuts = action->shortcuts();
        for (const QKeySequence& shortcut : shortcuts) {
            keys.push_back(shortcut.toString(QKeySequence::NativeText));
        }
        new QTreeWidgetItem(list, {actions.title(id), keys.join(QStringLiteral("   "))});
    }

    QObject::connect(search, &QLineEdit::textChanged, list, [list](const QString& text) {
        for (QTreeWidgetItemIterator item(list); *item != nullptr; ++item) {
            const auto matches = [&](int column) { return (*item)->text(column).contains(text, Qt::CaseInsensitive); };
            (*item)->setHidden(!matches(0) && !matches(1));
        }
    });
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, &dialog);
    buttons->button(QDialogButtonBox::Close)->setText(ActionRegistry::tr("Close"));
    layDialog(&dialog, {search, {list, 1}}, buttons);
    dialog.exec();
}

} // namespace ui
