#include "ui/widgets/row_table.h"

#include <QFontMetrics>
#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QScrollBar>
#include <QTimer>

#include <algorithm>

#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kTableRowHeight = 22;
constexpr int kCellPadding = 11;

} // namespace

RowTable::RowTable(QWidget* parent)
    : QTableView(parent)
{
    setFrameShape(QFrame::NoFrame);
    setShowGrid(false);
    setAlternatingRowColors(true);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setSelectionMode(QAbstractItemView::SingleSelection);
    setTabKeyNavigation(false);
    setWordWrap(false);
    setMouseTracking(true);
    setVerticalScrollMode(QAbstractItemView::ScrollPerItem);
    setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    setCornerButtonEnabled(false);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setMinimumSectionSize(scaled(kTableRowHeight));
    horizontalHeader()->setSectionsMovable(true);
    connect(this, &QTableView::doubleClicked, this, &RowTable::rowEntered);
    connect(this, &QTableView::entered, this, &RowTable::rowHovered);
    connect(this, &QTableView::viewportEntered, this, [this] { emit rowHovered({}); });
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeading | Qt::AlignVCenter);
    ItemMenu::of(this);
    applyFonts();
    onEvent(this, {QEvent::FontChange, QEvent::LanguageChange}, [this] { applyFonts(); });
}

void RowTable::applyFonts()
{
    verticalHeader()->setMinimumSectionSize(scaled(kTableRowHeight));
    verticalHeader()->setDefaultSectionSize(scaled(kTableRowHeight));
    setWidths(widths_);
}

void RowTable::setWidths(const std::vector<int>& characters)
{
    widths_ = characters;
    for (std::size_t i = 0; i < widths_.size(); ++i) {
        const int section = static_cast<int>(i);
        if (widths_[i] == 0) {
            horizontalHeader()->setSectionResizeMode(section, QHeaderView::Stretch);
        } else {
            horizontalHeader()->resizeSection(section, wantedWidth(section));
        }
    }
    fitOptionalColumns();
}

int RowTable::wantedWidth(int column) const
{
    const int characters = widths_[static_cast<std::size_t>(column)];
    const QString title = model() == nullptr ? QString() : model()->headerData(column, Qt::Horizontal).toString();
    const int arrow = column == sortColumn() ? scaled(kTableRowHeight) : 0;
    return kCellPadding +
           std::max(QFontMetrics(fixedFont())
                        .horizontalAdvance(QString(characters > 0 ? characters : stretchCharacters_, u'0')),
                    QFontMetrics(bold(horizontalHeader()->font())).horizontalAdvance(title) + scaled(4) + arrow);
}

void RowTable::setOptionalColumns(std::vector<int> columns, int stretchCharacters)
{
    optional_ = std::move(columns);
    stretchCharacters_ = stretchCharacters;
    fitOptionalColumns();
}

void RowTable::fitOptionalColumns()
{
    int excess = verticalScrollBar()->sizeHint().width() - width();
    for (int column = 0; !optional_.empty() && column < std::ssize(widths_); ++column) {
        excess += !isColumnHidden(column) || std::ranges::count(optional_, column) > 0 ? wantedWidth(column) : 0;
    }
    for (const int column : optional_) {
        const bool hidden = excess > 0 && column != sortColumn();
        setColumnHidden(column, hidden);
        excess -= hidden ? wantedWidth(column) : 0;
    }
}

void RowTable::enableSorting()
{
    QHeaderView* const header = horizontalHeader();
    header->setSortIndicator(-1, Qt::AscendingOrder);
    header->setSortIndicatorShown(true);
    header->setSortIndicatorClearable(true);
    connect(header, &QHeaderView::sortIndicatorChanged, this, &RowTable::applyFonts);
    connect(header, &QHeaderView::sortIndicatorChanged, this, &RowTable::sortRequested);
}

int RowTable::sortColumn() const
{
    return horizontalHeader()->isSortIndicatorShown() ? horizontalHeader()->sortIndicatorSection() : -1;
}

bool RowTable::isDescending() const
{
    return sortColumn() >= 0 && horizontalHeader()->sortIndicatorOrder() == Qt::DescendingOrder;
}

void RowTable::addColumnMenus(QMenu& menu)
{
    menu.addSeparator();
    fillColumnMenu(*menu.addMenu(tr("Columns")));
    if (!horizontalHeader()->isSortIndicatorShown()) {
        return;
    }
    QMenu* const sorting = menu.addMenu(tr("Sort By"));
    for (int column = 0; column < model()->columnCount(); ++column) {
        const QString title = model()->headerData(column, Qt::Horizontal).toString();
        const auto order = column == sortColumn() && !isDescending() ? Qt::DescendingOrder : Qt::AscendingOrder;
        if (!title.isEmpty()) {
            sorting->addAction(title, this,
                               [this, column, order] { horizontalHeader()->setSortIndicator(column, order); });
        }
    }
}

void RowTable::fillColumnMenu(QMenu& menu)
{
    for (int column = 0; column < model()->columnCount(); ++column) {
        QString name = model()->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString();
        if (name.isEmpty()) {
            name = model()->headerData(column, Qt::Horizontal, Qt::AccessibleTextRole).toString();
        }
        QAction* const action = menu.addAction(name);
        action->setCheckable(true);
        action->setChecked(!isColumnHidden(column));
        connect(action, &QAction::toggled, this, [this, column](bool shown) {
            std::erase(optional_, column);
            setColumnHidden(column, !shown);
            fitOptionalColumns();
        });
    }
}

void RowTable::showRow(int row)
{
    following_ = true;
    if (row < 0) {
        setCurrentIndex({});
        clearSelection();
    } else if (currentIndex().row() != row) {
        const int column = std::max(0, currentIndex().column());
        const int firstShown = isColumnHidden(0) ? std::max(0, columnAt(0)) : 0; // Qt scrolls to no hidden cell
        const QModelIndex index = model()->index(row, isColumnHidden(column) ? firstShown : column);
        const bool inSight =
            rowViewportPosition(row) >= 0 && rowViewportPosition(row) + rowHeight(row) <= viewport()->height();
        const int sideways = horizontalScrollBar()->value();
        // setCurrentIndex() would extend the selection while a shortcut's Shift or Ctrl is held.
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        scrollTo(index, inSight ? EnsureVisible : PositionAtCenter);
        horizontalScrollBar()->setValue(sideways);
    }
    following_ = false;
}

void RowTable::focusInEvent(QFocusEvent* event)
{
    // Qt would make the first row current, and that would move the selection of the whole window.
    if (currentIndex().isValid()) {
        QTableView::focusInEvent(event);
    }
}

void RowTable::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    fitOptionalColumns();
}

void RowTable::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    if (!following_ && current.isValid() && current.row() != previous.row()) {
        emit rowChosen(current);
    }
}

void RowTable::keyPressEvent(QKeyEvent* event)
{
    if ((event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) && event->modifiers() == Qt::NoModifier) {
        if (currentIndex().isValid() && state() != EditingState) {
            emit rowEntered(currentIndex());
        }
        return;
    }
    QTableView::keyPressEvent(event);
}

bool RowTable::viewportEvent(QEvent* event)
{
    if (event->type() == QEvent::Leave) {
        emit rowHovered({});
    }
    return QTableView::viewportEvent(event);
}

void wrapRows(QTableView* table)
{
    table->setWordWrap(true);
    table->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    // A scroll bar that comes and goes would change the widths, and with them the need for it.
    table->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    auto* const timer = new QTimer(table);
    timer->setSingleShot(true);
    // Whatever changes text, widths or the rows in sight also repaints.
    onEvent(table->viewport(), {QEvent::Paint}, [timer] { timer->start(0); });
    timer->callOnTimeout(table, [table] {
        const QAbstractItemView& view = *table; // QTableView hides sizeHintForRow()
        for (int row = std::max(0, table->rowAt(0));
             row < table->model()->rowCount() && table->rowViewportPosition(row) < table->viewport()->height(); ++row) {
            table->setRowHeight(row, std::clamp(view.sizeHintForRow(row) + scaled(4), scaled(24), scaled(200)));
        }
    });
}

} // namespace ui
