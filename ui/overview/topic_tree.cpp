// The tree of topics and their partitions. TopicDelegate paints the cells, TopicHeader the column titles, and TopicTree
// does two things besides:
//   - Every search, sort or new result resets the model, so restoreRows() finds the rows again by name.
//   - measureColumns() finds the width that each column wants, and fitColumns() shares out the width that there is.

#include "ui/overview/topic_tree.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>
#include <numeric>

#include "ui/overview/topic_delegate.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kSizeBarWidth = 98;
constexpr int kTopicTitlesHeight = 27;
/// Affected topics open by themselves while that takes no more rows than this.
constexpr std::size_t kMostOpenedPartitions = 12;

/// Only the sorted column has room for an arrow. The usual header keeps it free in all, which the names need.
class TopicHeader : public QHeaderView {
public:
    explicit TopicHeader(QWidget* parent)
        : QHeaderView(Qt::Horizontal, parent)
    {
    }

    /// Unlike sectionSizeHint(), it also answers for a hidden column.
    int leastWidth(int column) const
    {
        return titleWidth(column) + arrowWidth(column) + scaled(2 * TopicDelegate::kPadding);
    }

protected:
    QSize sectionSizeFromContents(int column) const override
    {
        return {leastWidth(column), scaled(kTopicTitlesHeight)};
    }

    void paintSection(QPainter* painter, const QRect& area, int column) const override
    {
        const Tints tints = Tints::current();
        painter->fillRect(area, tints.color(Tint::Line));
        painter->fillRect(area.adjusted(0, 0, 0, -1), tints.color(Tint::Window));

        QRect room = area.adjusted(scaled(TopicDelegate::kPadding), 0, -scaled(TopicDelegate::kPadding), -1);
        if (column == TopicModel::Name) {
            room.setLeft(room.left() + scaled(TopicDelegate::kIndent));
        } else if (column == TopicModel::Size) { // above the numbers, not the bars
            room.setWidth(scaled(TopicDelegate::kSizeTextWidth - TopicDelegate::kPadding));
        }
        const int alignment = model()->headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt();
        if ((alignment & Qt::AlignRight) != 0) {
            room.setLeft(room.right() + 1 - titleWidth(column) - arrowWidth(column));
        }

        const QColor ink = tints.color(Tint::Text2);
        if (arrowWidth(column) > 0) {
            drawChevron(painter, QPointF(room.left() + scaled(4), QRectF(room).center().y()),
                        sortIndicatorOrder() == Qt::DescendingOrder ? Qt::DownArrow : Qt::UpArrow, ink, scaled(3));
        }
        painter->setFont(bold(secondaryFont()));
        painter->setPen(ink);
        painter->drawText(room.adjusted(arrowWidth(column), 0, 1, 0), Qt::AlignVCenter | Qt::TextDontClip,
                          titleOf(column));
    }

private:
    QString titleOf(int column) const { return model()->headerData(column, Qt::Horizontal).toString(); }
    int titleWidth(int column) const { return QFontMetrics(bold(secondaryFont())).horizontalAdvance(titleOf(column)); }

    /// The usual order needs no arrow, since the title of the list names it.
    int arrowWidth(int column) const
    {
        const bool isUsualOrder = column == TopicModel::Size && sortIndicatorOrder() == Qt::DescendingOrder;
        return column == sortIndicatorSection() && !isUsualOrder ? scaled(13) : 0;
    }
};

/// Numbers and times begin with the largest.
Qt::SortOrder firstOrderOf(int column)
{
    const bool isQuantity = column == TopicModel::Size || column == TopicModel::Partitions ||
                            column == TopicModel::Oldest || column == TopicModel::Retention;
    return isQuantity ? Qt::DescendingOrder : Qt::AscendingOrder;
}

/// One way to gain room: a column shrinks as far as needed, but not below `least`. With 0, it is hidden as a whole.
struct ColumnSaving {
    TopicModel::Column column = TopicModel::Name;
    int least = 0;
};

/// In the order in which they are taken.
constexpr std::array kColumnSavings{
    ColumnSaving{TopicModel::Size, TopicDelegate::kSizeTextWidth + TopicDelegate::kPadding}, // without its bar
    ColumnSaving{TopicModel::Cleanup},
    ColumnSaving{TopicModel::Partitions},
    ColumnSaving{TopicModel::SetOn},
    ColumnSaving{TopicModel::Name, 420},
    ColumnSaving{TopicModel::Oldest},
    ColumnSaving{TopicModel::Name, 300},
    ColumnSaving{TopicModel::Name, 230},
    ColumnSaving{TopicModel::Retention},
    ColumnSaving{TopicModel::Codec},
    ColumnSaving{TopicModel::Name, 130},
    ColumnSaving{TopicModel::Size}};

} // namespace

TopicTree::TopicTree(TopicModel& topics, QWidget* parent)
    : QTreeView(parent)
    , topics_(topics)
{
    setHeader(new TopicHeader(this));
    setModel(&topics);
    setItemDelegate(new TopicDelegate(topics, this));
    setFrameShape(QFrame::NoFrame);
    setUniformRowHeights(true);
    setExpandsOnDoubleClick(false);
    setHorizontalScrollMode(ScrollPerPixel);
    header()->setStretchLastSection(false);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setSectionsClickable(true);
    header()->setSortIndicatorShown(true);
    header()->setMinimumSectionSize(1);

    connect(header(), &QHeaderView::sectionClicked, this, &TopicTree::sortByClick);
    connect(this, &QTreeView::doubleClicked, this, &TopicTree::entered);
    connect(this, &QTreeView::clicked, this, &TopicTree::rowChosen);
    connect(this, &QTreeView::expanded, this, [this](const QModelIndex& at) { noteExpanded(at, true); });
    connect(this, &QTreeView::collapsed, this, [this](const QModelIndex& at) { noteExpanded(at, false); });
    connect(&topics, &QAbstractItemModel::modelReset, this, &TopicTree::restoreRows);
    connect(&topics, &TopicModel::topicsChanged, this, &TopicTree::measureColumns);
    afterRestyle(this, [this] { measureColumns(); });
    measureColumns();
}

void TopicTree::setAllColumns(bool isOn)
{
    hasAllColumns_ = isOn;
    measureColumns();
}

void TopicTree::setSelectsFirstRow(bool selects)
{
    if (std::exchange(selectsFirstRow_, selects) != selects) {
        restoreRows();
    }
}

void TopicTree::addSortMenu(QMenu& menu)
{
    QMenu* const sorting = menu.addMenu(tr("Sort By"));
    for (int column = 0; column < TopicModel::FirstCell; ++column) {
        sorting->addAction(topics_.headerData(column, Qt::Horizontal, Qt::DisplayRole).toString(), this,
                           [this, column] { sortByClick(column); });
    }
}

void TopicTree::sortByClick(int column)
{
    if (column >= TopicModel::FirstCell) {
        measureColumns(); // takes back the arrow that Qt has moved there
    } else if (column == topics_.sortColumn()) {
        sortBy(column, topics_.sortOrder() == Qt::AscendingOrder ? Qt::DescendingOrder : Qt::AscendingOrder);
    } else {
        sortBy(column, firstOrderOf(column));
    }
}

void TopicTree::sortBy(int column, Qt::SortOrder order)
{
    current_ = {}; // the user wants to see what comes first now
    severalSelected_.clear();
    topics_.sort(column, order);
    measureColumns();
}

void TopicTree::choose(const std::string& topic, const std::string& partition)
{
    current_ = {topic, partition};
    severalSelected_.clear();
    if (!partition.empty()) {
        isExpanded_[topic] = true;
    }
    restoreRows();
}

void TopicTree::expandTopic(const std::string& topic)
{
    isExpanded_[topic] = true;
    expand(topics_.indexOf(topic));
}

void TopicTree::noteExpanded(const QModelIndex& at, bool expanded)
{
    if (!restoring_) {
        isExpanded_[std::string(topics_.topicAt(at)->total.name)] = expanded;
    }
}

TopicTree::RowName TopicTree::nameOfRow(const QModelIndex& at) const
{
    const ListedPartition* const partition = topics_.partitionAt(at);
    return {std::string(topics_.topicAt(at)->total.name), partition != nullptr ? partition->name() : std::string()};
}

QModelIndex TopicTree::rowNamed(const RowName& name) const
{
    return name.partition.empty() ? topics_.indexOf(name.topic) : topics_.indexOf(name.topic, name.partition);
}

/// The partitions show which of them and which replica is affected, so they should be in view without a click.
void TopicTree::expandAffectedTopics()
{
    std::size_t opened = 0;
    for (const ListedTopic* const topic : topics_.matches()) {
        const bool isAffected = topic->problem != nullptr && topic->problem->look != Look::Info;
        if (!isAffected || isExpanded_.contains(std::string(topic->total.name))) {
            continue;
        }
        // The first one opens in any case. Its affected partitions come first.
        if (opened > 0 && opened + topic->partitions.size() > kMostOpenedPartitions) {
            return;
        }
        opened += topic->partitions.size();
        expand(topics_.index(topic->row, 0));
    }
}

void TopicTree::restoreRows()
{
    const QScopedValueRollback restoring(restoring_, true);
    for (const auto& [topic, expanded] : isExpanded_) {
        if (expanded) {
            expand(topics_.indexOf(topic));
        }
    }
    expandAffectedTopics();

    QModelIndex current = rowNamed(current_);
    if (!current.isValid()) {
        current = topics_.indexOf(current_.topic);
    }
    if (!current.isValid()) {
        current = topics_.index(0, 0);
    }
    // A search for "orders-1" leads to that partition.
    if (current.isValid() && !current.parent().isValid() && !topics_.topicAt(current)->searched.empty()) {
        expand(current);
        current = topics_.index(0, 0, current);
    }
    const bool isSelected = selectsFirstRow_ || !current_.topic.empty() || !topics_.search().text().isEmpty();
    selectionModel()->setCurrentIndex(current, isSelected
                                                   ? QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows
                                                   : QItemSelectionModel::Clear);

    QItemSelection several;
    for (const RowName& name : severalSelected_) {
        if (const QModelIndex row = rowNamed(name); row.isValid()) {
            several.select(row, row);
        }
    }
    if (!several.isEmpty()) {
        selectionModel()->select(several, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }

    // If no topic matches, there is no current row and Qt does not call currentChanged().
    if (!current.isValid()) {
        emit currentRowChanged();
    }
}

void TopicTree::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTreeView::currentChanged(current, previous);
    // The first row that stands in for a topic hidden by the search must not replace the user's choice.
    if (!restoring_ && current.isValid()) {
        current_ = nameOfRow(current);
        emit rowChosen(current);
    }
    emit currentRowChanged();
}

void TopicTree::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected)
{
    QTreeView::selectionChanged(selected, deselected);
    if (restoring_) {
        return;
    }
    const QModelIndexList rows = selectedRows();
    severalSelected_.clear();
    for (const QModelIndex& row : rows.size() > 1 ? rows : QModelIndexList()) {
        severalSelected_.push_back(nameOfRow(row));
    }
}

QModelIndexList TopicTree::selectedRows() const
{
    // QItemSelectionModel::selectedRows() takes quadratic time for a large selection.
    QModelIndexList rows;
    for (const QItemSelectionRange& range : selectionModel()->selection()) {
        for (int row = range.top(); range.left() == 0 && row <= range.bottom(); ++row) {
            rows << topics_.index(row, 0, range.parent());
        }
    }
    return rows;
}

/// Returns false if there is no further cell in that direction.
bool TopicTree::moveToNextCell(int direction)
{
    const QModelIndex current = currentIndex();
    const bool isOnCell = current.column() >= TopicModel::FirstCell;
    if (topics_.partitionAt(current) == nullptr || (!isOnCell && direction < 0)) {
        return false;
    }

    int column = isOnCell ? current.column() + direction : TopicModel::FirstCell;
    const auto isCell = [&] { return column >= TopicModel::FirstCell && column < topics_.columnCount(); };
    while (isCell() && !topics_.replicaAt(current.siblingAtColumn(column))) {
        column += direction;
    }
    if (column >= topics_.columnCount()) {
        return false;
    }
    selectionModel()->setCurrentIndex(current.siblingAtColumn(isCell() ? column : TopicModel::Name),
                                      QItemSelectionModel::NoUpdate);
    return true;
}

void TopicTree::keyPressEvent(QKeyEvent* event)
{
    const bool enters = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enters && currentIndex().isValid()) {
        emit entered(currentIndex());
        return;
    }
    const bool goesSideways = event->key() == Qt::Key_Right || event->key() == Qt::Key_Left;
    const bool isPlain = (event->modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier;
    if (goesSideways && isPlain && moveToNextCell(event->key() == Qt::Key_Right ? 1 : -1)) {
        return;
    }
    QTreeView::keyPressEvent(event);
}

void TopicTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& at) const
{
    QTreeView::drawRow(painter, option, at);

    const QRect row(0, option.rect.top(), viewport()->width(), option.rect.height());
    painter->fillRect(QRect(row.bottomLeft(), QSize(row.width(), 1)), blendedWithBase(Tint::Line, 0.5));
    const bool isCurrent = at.siblingAtColumn(0) == currentIndex().siblingAtColumn(0);
    if (isCurrent && (hasFocus() || selectionModel()->isSelected(at))) {
        const QColor edge = Tints::current().color(hasFocus() ? Tint::Accent : Tint::LineStrong);
        painter->fillRect(QRect(row.topLeft(), QSize(scaled(3), row.height())), edge);
    }
}

/// Measuring thousands of names would take several frames, and the widest is among the longest.
int TopicTree::widestName() const
{
    constexpr std::ptrdiff_t kMeasured = 40;
    std::vector<const QString*> names;
    for (const ListedTopic& topic : topics_.topics()) {
        names.push_back(&topic.name);
    }
    const auto measuredEnd = names.begin() + std::min(kMeasured, std::ssize(names));
    std::nth_element(names.begin(), measuredEnd, names.end(),
                     [](const QString* a, const QString* b) { return a->size() > b->size(); });

    int widest = scaled(110);
    for (auto name = names.begin(); name != measuredEnd; ++name) {
        widest = std::max(widest, fontMetrics().horizontalAdvance(**name));
    }
    return widest;
}

/// A cell has room for the highest log end offset beside the glyph and the star, and for the broker if it names one.
int TopicTree::cellWidth() const
{
    const QFontMetrics metrics(bold(secondaryFont()));
    int label = 0;
    if (!topics_.hasCellForEachBroker()) {
        for (const ReplicaStates::ShownBroker& broker : topics_.states()->brokers()) {
            label = std::max(label, metrics.horizontalAdvance(broker.label + u':') + scaled(4));
        }
    }
    const int text = std::max(metrics.horizontalAdvance(formatOffset(topics_.states()->highestEnd())),
                              metrics.horizontalAdvance(TopicModel::tr("absent")));
    return label + text + scaled(48);
}

void TopicTree::measureColumns()
{
    const int padding = scaled(2 * TopicDelegate::kPadding) + 1;
    setIndentation(scaled(TopicDelegate::kIndent));
    header()->setFixedHeight(scaled(kTopicTitlesHeight));
    header()->setSortIndicator(topics_.sortColumn(), topics_.sortOrder());

    widths_.assign(static_cast<std::size_t>(topics_.columnCount()), 0);
    widths_[TopicModel::Name] = widestName() + scaled(2 * TopicDelegate::kIndent) + padding;
    widths_[TopicModel::Size] = scaled(TopicDelegate::kSizeTextWidth + kSizeBarWidth) + padding;

    const auto widestValue = [this](int column, int least) {
        for (const QString& value : topics_.valuesIn(column)) {
            least = std::max(least, fontMetrics().horizontalAdvance(value));
        }
        return least;
    };

    // The least widths fit the usual values, so that the columns stay in place while they are filled in.
    const int usualNumber = fontMetrics().horizontalAdvance(QStringLiteral("000 d"));
    const int usualWord = fontMetrics().horizontalAdvance(QStringLiteral("snappy"));
    for (int column = TopicModel::Partitions; column < topics_.columnCount(); ++column) {
        const bool isUsual = column == TopicModel::Retention || column >= TopicModel::FirstCell;
        if (!isUsual && !hasAllColumns_ && column != topics_.sortColumn()) {
            continue;
        }
        const bool alignsRight =
            (topics_.headerData(column, Qt::Horizontal, Qt::TextAlignmentRole).toInt() & Qt::AlignRight) != 0;
        const int content = column >= TopicModel::FirstCell
                                ? cellWidth()
                                : widestValue(column, alignsRight ? usualNumber : usualWord) + padding;
        widths_.at(static_cast<std::size_t>(column)) =
            std::max(content, static_cast<const TopicHeader*>(header())->leastWidth(column));
    }

    // The cells are the last columns of the model, and are shown between the name and the size.
    for (int cell = 0; cell < topics_.cellColumns(); ++cell) {
        header()->moveSection(header()->visualIndex(TopicModel::FirstCell + cell), TopicModel::Name + 1 + cell);
    }
    fitColumns();
}

void TopicTree::showNewStatuses()
{
    if (topics_.cellColumns() > 0 && cellWidth() > widths_.back()) {
        measureColumns();
    }
    viewport()->update();
}

int TopicTree::naturalWidth() const
{
    return std::accumulate(widths_.begin(), widths_.end(), verticalScrollBar()->sizeHint().width());
}

int TopicTree::heightOfRows(int rows) const
{
    return header()->height() + rows * scaled(TopicDelegate::kRowHeight);
}

void TopicTree::fitColumns()
{
    std::vector<int> shown = widths_;
    const auto lacking = [&] { return std::accumulate(shown.begin(), shown.end(), 0) - viewport()->width(); };
    for (const ColumnSaving& saving : kColumnSavings) {
        if (lacking() <= 0) {
            break;
        }
        if (saving.least == 0 && saving.column == topics_.sortColumn() && saving.column != TopicModel::Size) {
            continue;
        }
        int& pixels = shown.at(saving.column);
        pixels = saving.least == 0 ? 0 : std::max(pixels - lacking(), std::min(pixels, scaled(saving.least)));
    }

    // A column that was hidden can leave room over, which goes to the names.
    shown[TopicModel::Name] -= std::min(lacking(), 0);

    for (int column = 0; column < std::ssize(shown); ++column) {
        const int pixels = shown[static_cast<std::size_t>(column)];
        setColumnHidden(column, pixels == 0);
        if (pixels > 0) {
            setColumnWidth(column, pixels);
        }
    }
}

void TopicTree::resizeEvent(QResizeEvent* event)
{
    QTreeView::resizeEvent(event);
    fitColumns();
}

} // namespace ui
