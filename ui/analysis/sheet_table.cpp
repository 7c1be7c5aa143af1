// A sheet (core::Sheet) is the unformatted result of an analysis. SheetModel filters and sorts one of its tables,
// SheetTableView fits the columns and remembers the user's choices, and SheetPane adds tabs, filter and details.
// A cell is a plain value (TextArg), a translatable sentence (Text), a fraction (SheetShare) or empty. Of a row,
// - `tone` says how good or bad it is, and `place` is the record or the bytes that it refers to;
// - `marked` means that the analysis points at it, as the one chosen or changed by the step that is shown;
// - `group` ties the rows of a detail table to one row of the main table, such as a consumer group.

#include "ui/analysis/sheet_table.h"

#include <QHeaderView>
#include <QLineEdit>
#include <QPainter>
#include <QSignalBlocker>
#include <QStyledItemDelegate>
#include <QTabBar>

#include <algorithm>
#include <numeric>
#include <tuple>

#include "core/base/typed_value.h"
#include "ui/analysis/sheet_parts.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// The kinds from Name on hold text. All others, including times, hold a number.
bool isNumber(const core::TextArg& value)
{
    return value.kind < core::TextArg::Kind::Name;
}

/// The kind of cell (shares and empty ones, then sentences, then plain values), its text, and its number.
using SortKey = std::tuple<std::size_t, std::string_view, std::int64_t>;

SortKey sortKeyOf(const core::SheetCell& cell)
{
    if (const auto* value = std::get_if<core::TextArg>(&cell)) {
        return {2, value->text, value->number};
    }
    if (const auto* text = std::get_if<core::Text>(&cell)) {
        // Sentences sort by their untranslated pattern, and then by the first number in them.
        return {1, text->sentence.many, text->args.empty() ? 0 : text->args.list().front().number};
    }
    const auto* share = std::get_if<core::SheetShare>(&cell);
    // A share sorts in billionths, capped so that it fits in 64 bits. An empty cell comes before all shares.
    return {0, {}, share != nullptr ? static_cast<std::int64_t>(std::min(share->fraction, 1e6) * 1e9) : -1};
}

bool cellMatches(const core::SheetCell& cell, const QString& filter, std::optional<std::int64_t> number)
{
    const auto* value = std::get_if<core::TextArg>(&cell);
    return value != nullptr && isNumber(*value) ? value->number == number
                                                : cellText(cell).contains(filter, Qt::CaseInsensitive);
}

/// Adds a bar to a share.
class SheetDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    /// A cell gets a tool tip if it is narrower than this.
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return QStyledItemDelegate::sizeHint(option, index).grownBy(kPadding);
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Tints tints = Tints::current();
        if (option.state.testFlag(QStyle::State_Selected)) {
            painter->fillRect(option.rect, tints.color(Tint::Selected));
        }
        QStyleOptionViewItem padded = option;
        padded.rect -= kPadding;
        const core::SheetRow* row = static_cast<const SheetModel*>(index.model())->rowAt(index.row());
        const core::SheetCell& cell = row->cells[static_cast<std::size_t>(index.column())];
        if (const auto* name = std::get_if<core::TextArg>(&cell); name != nullptr && name->text.starts_with('/')) {
            padded.textElideMode = Qt::ElideLeft; // paths differ at their ends
            padded.features.setFlag(QStyleOptionViewItem::WrapText, false);
        }
        QStyledItemDelegate::paint(painter, padded, index);
        const auto* share = std::get_if<core::SheetShare>(&cell);
        if (share != nullptr && share->percent) {
            QRectF bar = option.rect.adjusted(scaled(68), scaled(6), -12, -scaled(6));
            bar.setWidth(std::max(0.0, bar.width()) * std::min(share->fraction, 1.0));
            painter->fillRect(bar, tints.color(Tint::Series1));
        }
    }

private:
    static constexpr QMargins kPadding{4, 0, 4, 0};
};

} // namespace

void SheetModel::setTable(std::shared_ptr<const core::SheetTable> table, const std::optional<std::string>& group,
                          const QString& filter)
{
    beginResetModel();
    table_ = std::move(table);
    rows_.clear();
    numeric_.assign(table_->columns.size(), false);
    hasTones_ = false;

    const std::optional<std::int64_t> number = core::parseTypedNumber(filter.toStdString());
    const auto matches = [&](const core::SheetCell& cell) { return cellMatches(cell, filter, number); };
    for (const core::SheetRow& row : table_->rows) {
        if ((!group || row.group == *group) && (filter.isEmpty() || std::ranges::any_of(row.cells, matches))) {
            rows_.push_back(&row);
            hasTones_ = hasTones_ || row.tone != core::SheetTone::Plain;
        }
        for (std::size_t column = 0; column < numeric_.size(); ++column) {
            if (const auto* value = std::get_if<core::TextArg>(&row.cells[column])) {
                numeric_[column] = isNumber(*value) && value->kind != core::TextArg::Kind::Time;
            }
        }
    }
    endResetModel();
}

const core::SheetRow* SheetModel::rowAt(int row) const
{
    return row >= 0 && row < rowCount() ? rows_[static_cast<std::size_t>(row)] : nullptr;
}

core::SheetTable SheetModel::listed() const
{
    core::SheetTable table{.id = table_->id, .columns = table_->columns, .omitted = table_->omitted};
    for (const core::SheetRow* row : rows_) {
        table.rows.push_back({row->cells});
    }
    return table;
}

QVariant SheetModel::data(const QModelIndex& index, int role) const
{
    const core::SheetRow* const row = rowAt(index.row());
    if (row == nullptr) {
        return {};
    }
    switch (role) {
    case Qt::DisplayRole:
        return cellText(row->cells[static_cast<std::size_t>(index.column())]);
    case Qt::TextAlignmentRole:
        return headerData(index.column(), Qt::Horizontal, role);
    case Qt::FontRole:
        return row->marked ? QVariant(bold(bodyFont())) : QVariant();
    case Qt::DecorationRole:
        if (index.column() == 0 && hasTones_) {
            const std::optional<Look> look = lookOf(row->tone);
            // A transparent square keeps a row without a sign in line with the others.
            return look ? QVariant(glyphIcon(*look)) : QVariant(QColor(Qt::transparent));
        }
        return {};
    case Qt::AccessibleDescriptionRole:
        return joined(row->details);
    default:
        return {};
    }
}

TableModel::Head SheetModel::head(int column) const
{
    return {localizedSource(table_->columns.at(static_cast<std::size_t>(column))),
            isNumeric(column) ? Qt::AlignRight : Qt::AlignLeft};
}

void SheetModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || column >= columnCount()) {
        return;
    }
    emit layoutAboutToBeChanged();
    const std::vector<const core::SheetRow*> before = rows_;

    struct KeyedRow {
        SortKey key = {};
        const core::SheetRow* row = nullptr;
    };
    std::vector<KeyedRow> keyed(rows_.size());
    std::ranges::transform(rows_, keyed.begin(), [column](const core::SheetRow* row) {
        return KeyedRow{sortKeyOf(row->cells[static_cast<std::size_t>(column)]), row};
    });
    std::ranges::stable_sort(keyed, [order](const KeyedRow& a, const KeyedRow& b) {
        return order == Qt::AscendingOrder ? a.key < b.key : b.key < a.key;
    });
    std::ranges::transform(keyed, rows_.begin(), &KeyedRow::row);

    // The current row and the selection move with their rows.
    for (const QModelIndex& old : persistentIndexList()) {
        const auto moved = std::ranges::find(rows_, before[static_cast<std::size_t>(old.row())]) - rows_.begin();
        changePersistentIndex(old, index(static_cast<int>(moved), old.column()));
    }
    emit layoutChanged();
}

SheetTableView::SheetTableView(QWidget* parent)
    : RowTable(parent)
    , model_(new SheetModel(this))
{
    setModel(model_);
    setItemDelegate(new SheetDelegate(this));
    horizontalHeader()->setSectionsMovable(false);
    horizontalHeader()->setStretchLastSection(true);
    horizontalHeader()->setSortIndicator(-1, Qt::AscendingOrder);
    setSortingEnabled(true);

    const auto choose = [this](bool open) {
        if (const core::SheetRow* row = currentRow(); row != nullptr && row->place) {
            emit placeChosen(*row->place, open);
        }
    };
    connect(this, &RowTable::rowChosen, this, [choose] { choose(false); });
    connect(this, &RowTable::clicked, this, [choose] { choose(false); });
    connect(this, &RowTable::rowEntered, this, [choose] { choose(true); });
}

void SheetTableView::setTable(const std::shared_ptr<const core::SheetTable>& table,
                              const std::optional<std::string>& group, const QString& filter)
{
    const QString id = QString::fromLatin1(table->id);

    // Remember the state of the table that is leaving. The object name is its id.
    if (currentRow() != nullptr) {
        lastChosen_[objectName()] = currentRow()->cells.front();
    }
    const core::SheetCell previous = lastChosen_[id];
    sorting_[objectName()] = {horizontalHeader()->sortIndicatorSection(), horizontalHeader()->sortIndicatorOrder()};

    setObjectName(id);
    setAccessibleName(localizedSource(table->title));
    model_->setTable(table, group, filter);
    const Sorting sorting = sorting_[id];
    sortByColumn(sorting.column, sorting.order);
    measureColumns();

    int current = -1;
    for (int row = 0; row < model_->rowCount(); ++row) {
        // The last marked row wins. Otherwise the former current row is found again by its first cell.
        if (model_->rowAt(row)->marked ||
            (current < 0 && sortKeyOf(model_->rowAt(row)->cells.front()) == sortKeyOf(previous))) {
            current = row;
        }
    }
    showRow(current);
}

void SheetTableView::measureColumns()
{
    constexpr int kSampledRows = 30; // at each end
    const int rows = model_->rowCount();
    natural_.clear();
    for (int column = 0; column < model_->columnCount(); ++column) {
        int widest = QFontMetrics(bold(secondaryFont()))
                         .horizontalAdvance(model_->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString()) +
                     scaled(8);
        for (int row = 0; row < rows; ++row) {
            if (row < kSampledRows || row >= rows - kSampledRows || model_->rowAt(row)->marked) {
                const QModelIndex index = model_->index(row, column);
                const int glyphWidth = column == 0 && model_->hasTones() ? scaled(24) : 0;
                widest = std::max(widest, glyphWidth + QFontMetrics(index.data(Qt::FontRole).value<QFont>())
                                                           .horizontalAdvance(index.data().toString()));
            }
        }
        natural_.push_back(widest + 22);
    }
    fitColumns();
}

/// Long texts give way first; numbers and times are never cut.
void SheetTableView::fitColumns()
{
    const auto widthWith = [this](int cap) {
        return std::accumulate(natural_.begin(), natural_.end(), 0,
                               [cap](int sum, int one) { return sum + std::min(one, cap); });
    };

    // Lower the width that a column may have until all fit, but not below 220, which leaves numbers and times whole.
    // Then share out some of the room that is left.
    int cap = std::max(viewport()->width(), scaled(220));
    while (cap > scaled(220) && widthWith(cap) > viewport()->width()) {
        cap -= 4;
    }
    const int spare =
        std::clamp((viewport()->width() - widthWith(cap)) / static_cast<int>(natural_.size() + 1), 0, scaled(24));

    horizontalHeader()->setStretchLastSection(false); // otherwise it never shrinks
    for (std::size_t column = 0; column < natural_.size(); ++column) {
        setColumnWidth(static_cast<int>(column), std::min(natural_[column], cap) + spare);
    }
    // A number at the far edge would be torn from its row.
    horizontalHeader()->setStretchLastSection(model_->columnCount() == 0 ||
                                              !model_->isNumeric(model_->columnCount() - 1) ||
                                              viewport()->width() - widthWith(cap) < scaled(400));
}

void SheetTableView::resizeEvent(QResizeEvent* event)
{
    RowTable::resizeEvent(event);
    fitColumns();
}

SheetPane::SheetPane(QWidget* parent)
    : QWidget(parent)
    , tabs_(new QTabBar(this))
    , title_(new QLabel(this))
    , filter_(new QLineEdit(this))
    , table_(new SheetTableView(this))
    , details_(plainLabel({}, this))
{
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Window);
    setFocusProxy(table_);
    tabs_->setExpanding(false);
    tabs_->setDrawBase(false);
    filter_->setClearButtonEnabled(true);
    details_->setObjectName(QStringLiteral("details"));
    details_->setContentsMargins(12, 6, 12, 6);
    layColumn(this, {layRow(nullptr, {{tabs_, 1}, {title_, 1}, filter_}, {0, 0, 6, 0}), {table_, 1}, details_});
    connect(tabs_, &QTabBar::currentChanged, this, [this](int tab) {
        chosen_ = (*tables_)[static_cast<std::size_t>(tab)].id;
        filter_->clear();
        showTable();
    });
    connect(filter_, &QLineEdit::textEdited, this, &SheetPane::showTable);
    connect(table_, &RowTable::rowChosen, this, &SheetPane::showDetails);
}

void SheetPane::setTables(std::shared_ptr<const std::vector<core::SheetTable>> tables)
{
    tables_ = std::move(tables);
    setVisible(!tables_->empty());
    tabs_->setAccessibleName(tr("Tables"));
    filter_->setPlaceholderText(tr("Filter"));
    filter_->setAccessibleName(filter_->placeholderText());
    filter_->setFixedWidth(scaled(110));
    table_->setMinimumHeight(scaled(110));

    const QSignalBlocker blocker(tabs_);
    while (tabs_->count() > 0) {
        tabs_->removeTab(0);
    }
    for (const core::SheetTable& table : *tables_) {
        if (const int tab = tabs_->addTab(localizedSource(table.title)); table.id == chosen_) {
            tabs_->setCurrentIndex(tab);
        }
    }

    tabs_->setVisible(tabs_->count() > 1);
    title_->setVisible(tabs_->count() == 1);
    title_->setText(tabs_->tabText(0));
    title_->setFont(bold(bodyFont()));
    title_->setIndent(12);
    title_->setFixedHeight(scaled(34));
    showTable();
}

void SheetPane::forgetTab()
{
    chosen_.clear();
    filter_->clear();
}

void SheetPane::setGroup(const std::string& group)
{
    if (group != group_) {
        group_ = group;
        showTable();
    }
}

void SheetPane::showTable()
{
    if (tabs_->count() == 0) {
        table_->setTable(std::make_shared<core::SheetTable>());
        emit currentRowChanged();
        return;
    }
    // The pointer to one table shares the ownership of all.
    table_->setTable({tables_, &(*tables_)[static_cast<std::size_t>(tabs_->currentIndex())]}, group_, filter_->text());
    if (table_->currentRow() == nullptr && table_->model()->rowCount() > 0) {
        table_->showRow(0);
    }
    showDetails();
}

void SheetPane::showDetails()
{
    const core::SheetTable& table = (*tables_)[static_cast<std::size_t>(tabs_->currentIndex())];
    const core::SheetRow* const row = table_->currentRow();
    QStringList lines = {row != nullptr ? joined(row->details) : tr("Nothing to list."), localized(table.caption)};
    if (table.omitted > 0) {
        lines << tr("Only the first %1 rows are listed, sorted and filtered.").arg(formatCount(std::ssize(table.rows)));
    }
    lines.removeAll(QString());
    details_->setText(lines.join(u'\n'));
    details_->setVisible(!lines.isEmpty());
    emit currentRowChanged();
}

} // namespace ui
