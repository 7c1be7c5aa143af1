// An ItemMenu is a child of its view and filters the events of both the view, which gets the menu key, and its
// viewport, which gets the mouse. It copies what the cells display, so it works with any model. A RowTable, the
// project's usual table, also adds entries for its columns.

#include "ui/widgets/item_menu.h"

#include <QAbstractItemView>
#include <QContextMenuEvent>
#include <QDir>
#include <QFileDialog>
#include <QMenu>
#include <QRegularExpression>
#include <QToolTip>

#include "core/report/text/csv.h"
#include "core/report/text/json_writer.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

/// Only right-aligned cells hold numbers; a key may merely look like one.
bool isNumberCell(const QModelIndex& cell)
{
    return (cell.data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight) != 0;
}

/// The text of a cell, without the group separators of a number.
QString copiedCell(const QModelIndex& cell)
{
    const QRegularExpression separator(
        QStringLiteral("(?<=\\d)%1(?=\\d{3})").arg(QRegularExpression::escape(QLocale().groupSeparator())));
    QString text = cell.data().toString();
    return isNumberCell(cell) ? text.remove(separator) : text;
}

} // namespace

QMenu* newPopupMenu(QWidget* parent)
{
    auto* const menu = new QMenu(parent);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    return menu;
}

QAction* addSwitch(QMenu& menu, const QString& text, bool isOn, QObject* receiver, const std::function<void(bool)>& set)
{
    QAction* const action = menu.addAction(text, receiver, set);
    action->setCheckable(true);
    action->setChecked(isOn);
    return action;
}

void askForExportFile(QWidget* parent, const QString& title, const QString& name,
                      const std::function<void(const QString&)>& chosen)
{
    QFileDialog* const dialog = newFileDialog(parent, title, QFileDialog::AnyFile, QDir::homePath(),
                                              ItemMenu::tr("JSON lines (*.jsonl);;CSV (*.csv)"));
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QStringLiteral("jsonl"));
    dialog->selectFile(name + QStringLiteral(".jsonl"));
    QObject::connect(dialog, &QFileDialog::filterSelected, dialog, [dialog](const QString& filter) {
        dialog->setDefaultSuffix(filter.contains(u"*.csv") ? QStringLiteral("csv") : QStringLiteral("jsonl"));
    });
    QObject::connect(dialog, &QFileDialog::fileSelected, parent, chosen);
    dialog->open();
}

ItemMenu* ItemMenu::of(QAbstractItemView* view)
{
    auto* const existing = view->findChild<ItemMenu*>(QString(), Qt::FindDirectChildrenOnly);
    return existing != nullptr ? existing : new ItemMenu(view);
}

ItemMenu::ItemMenu(QAbstractItemView* view)
    : QObject(view)
    , view_(view)
{
    view->installEventFilter(this);
    view->viewport()->installEventFilter(this);
}

QString ItemMenu::rowText(const QModelIndex& index, Format format)
{
    QStringList titles;
    QStringList cells;
    std::string object;
    core::JsonWriter json(object);
    const auto csv = [](const QString& text) { return QString::fromStdString(core::csvText(text.toStdString())); };

    for (int column = 0; index.isValid() && column < index.model()->columnCount(index.parent()); ++column) {
        const QString title = index.model()->headerData(column, Qt::Horizontal).toString();
        // A column without a title, such as the batch brackets of the record list, is not copied.
        if (title.isEmpty()) {
            continue;
        }
        const QModelIndex cell = index.siblingAtColumn(column);
        const QString text = copiedCell(cell);
        // Only a plain integer counts. A size with a unit or a range of offsets stays text.
        const bool number = isNumberCell(cell) && QString::number(text.toLongLong()) == text;
        titles.push_back(format == Format::Csv ? csv(title) : title);
        // csvText() puts an apostrophe before what looks like a formula, which a negative number must not get.
        cells.push_back(format == Format::Csv && !number ? csv(text) : text);
        json.key(title.toStdString());
        if (number) {
            json.raw(text.toStdString());
        } else {
            json.value(text.toStdString());
        }
    }

    if (format == Format::Json) {
        return QString::fromStdString('{' + object + '}');
    }
    const QChar separator = format == Format::Csv ? u',' : u'\t';
    return titles.join(separator) + u'\n' + cells.join(separator);
}

void ItemMenu::popUp(const QModelIndex& index, const QPoint& position)
{
    QMenu* const menu = newPopupMenu(view_);
    const auto addCopy = [menu](const QString& title, const QString& text) {
        menu->addAction(title, menu, [text] { copyText(text); });
    };
    addCopy(tr("Copy Cell"), copiedCell(index));
    addCopy(tr("Copy Row"), rowText(index, Format::Tabs));
    addCopy(tr("Copy Row as CSV"), rowText(index, Format::Csv));
    addCopy(tr("Copy Row as JSON"), rowText(index, Format::Json));
    menu->addSeparator();
    emit aboutToShow(menu, index);
    if (auto* const table = qobject_cast<RowTable*>(view_)) {
        table->addColumnMenus(*menu);
    }
    menu->popup(position);
}

QString ItemMenu::toolTipAt(const QModelIndex& index) const
{
    const bool clipped =
        view_->sizeHintForIndex(index).width() > (view_->visualRect(index) & view_->viewport()->rect()).width();
    // A cell with a tool tip of its own is left to Qt. literalToolTip() keeps the text from being read as markup.
    return clipped && index.data(Qt::ToolTipRole).toString().isEmpty() ? literalToolTip(index.data().toString())
                                                                       : QString();
}

bool ItemMenu::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() == QEvent::ContextMenu) {
        const auto* const request = static_cast<QContextMenuEvent*>(event);
        const bool byMouse = request->reason() == QContextMenuEvent::Mouse;
        const QModelIndex index = byMouse ? view_->indexAt(request->pos()) : view_->currentIndex();
        // The position of a mouse event names a cell only if the event is the viewport's.
        if (index.isValid() && (!byMouse || watched != view_)) {
            popUp(index,
                  view_->viewport()->mapToGlobal(byMouse ? request->pos() : view_->visualRect(index).bottomLeft()));
            return true;
        }
    } else if (event->type() == QEvent::ToolTip && watched != view_) {
        const auto* const request = static_cast<QHelpEvent*>(event);
        const QModelIndex index = view_->indexAt(request->pos());
        if (const QString tip = toolTipAt(index); !tip.isEmpty()) {
            QToolTip::showText(request->globalPos(), tip, view_->viewport(), view_->visualRect(index));
            return true;
        }
    }
    return false;
}

} // namespace ui
